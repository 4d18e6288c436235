# SPDX-License-Identifier: GPL-2.0-or-later
"""Labs whose nodes are guests of libvirt or Proxmox."""
