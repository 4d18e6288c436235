/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Refreshes the page in place. Unlike a reload, this keeps the page readable while its node is
   unreachable. */
"use strict";

const PERIOD_MS = 5000;
const toggled = new Map(); // id of a row -> whether the user has left it open
let lost = null; // time of the first failed refresh

async function load() {
	const giveUp = new AbortController();
	const timer = setTimeout(() => giveUp.abort(), 2 * PERIOD_MS);

	try {
		/* Not a relative URL: fetch() refuses it if the page's URL has a password. */
		const response = await fetch(location.origin + location.pathname,
					     { signal: giveUp.signal });

		if (!response.ok)
			throw new Error(response.statusText);
		return new DOMParser().parseFromString(await response.text(), "text/html");
	} finally {
		clearTimeout(timer);
	}
}

/* Replaces only what differs, so that the selection and the focus stay where they are. */
function update(old, fresh) {
	if (old.isEqualNode(fresh))
		return;
	if (!old.cloneNode().isEqualNode(fresh.cloneNode())) {
		old.replaceWith(fresh);
		return;
	}
	const olds = [...old.childNodes];
	const freshes = [...fresh.childNodes];

	freshes.forEach((child, i) => i < olds.length ? update(olds[i], child) : old.append(child));
	olds.slice(freshes.length).forEach(child => child.remove());
}

function show(page) {
	const selected = getSelection().toString();

	for (const row of page.querySelectorAll("details"))
		if (toggled.has(row.id))
			row.open = toggled.get(row.id);
	update(document.querySelector("main"), page.querySelector("main"));
	document.title = page.title;
	/* Nobody must copy another command than the one that they selected. */
	if (getSelection().toString() !== selected)
		getSelection().removeAllRanges();
}

async function refresh() {
	const notice = document.getElementById("lost");

	try {
		show(await load());
		lost = null;
	} catch {
		lost = lost || new Date();
		notice.querySelector("time").textContent = lost.toLocaleTimeString();
		document.title = notice.textContent;
	}
	notice.hidden = !lost;
	setTimeout(refresh, PERIOD_MS);
}

document.addEventListener("click", event => {
	const summary = event.target.closest("summary");

	if (summary)
		toggled.set(summary.parentNode.id, !summary.parentNode.open);
});
setTimeout(refresh, PERIOD_MS);
