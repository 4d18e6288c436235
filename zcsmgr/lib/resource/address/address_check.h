/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks a VIP and its interface once, and describes what is wrong. */
#ifndef ZCSMGR_ADDRESS_CHECK_H
#define ZCSMGR_ADDRESS_CHECK_H

#include "address_netlink.h"
#include "driver.h"

/* Checks a VIP that should be up. Fills in context->text and the interface (index 0 if it does not
   exist). */
enum verdict address_check(struct driver_context *context, struct address_interface *interface);

/* Sets context->text to the reason why the interface cannot be reached, or to "" if it can. A
   missing carrier is no failure: the kernel keeps the address, and the core decides whether the
   service moves to a node that has a carrier. */
void address_explain(struct driver_context *context, const struct address_interface *interface);

/* Sets context->text to say that the interface does not exist. Returns VERDICT_OK. */
enum verdict address_report_missing_interface(struct driver_context *context);

#endif
