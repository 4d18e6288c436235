/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Refreshes the page in place. Unlike a reload, this keeps the page readable while its node is
   unreachable. */
"use strict";

const PERIOD_MS = 5000;
let lost = null; // time of the first failed refresh

async function load() {
	const giveUp = new AbortController();
	const timer = setTimeout(() => giveUp.abort(), 2 * PERIOD_MS);

	try {
		const response = await fetch("./", { signal: giveUp.signal });

		if (!response.ok)
			throw new Error(response.statusText);
		return new DOMParser().parseFromString(await response.text(), "text/html");
	} finally {
		clearTimeout(timer);
	}
}

async function refresh() {
	const notice = document.getElementById("lost");

	try {
		const page = await load();

		lost = null;
		/* Do not replace the page while the user is selecting a command to copy. */
		if (getSelection().isCollapsed) {
			document.title = page.title;
			document.querySelector("main").replaceWith(page.querySelector("main"));
		}
	} catch {
		lost = lost || new Date();
		notice.querySelector("time").textContent = lost.toLocaleTimeString();
		document.title = notice.textContent;
	}
	notice.hidden = !lost;
	setTimeout(refresh, PERIOD_MS);
}

setTimeout(refresh, PERIOD_MS);
