# /etc/drbd.d/optzimbra.res for DRBD 8.4 (the module of Debian's kernels). The same on both nodes.
# Keep DRBD's own boot service disabled (systemctl disable drbd): zcsmgr brings the resource up.
resource optzimbra {
	# A write is acknowledged once both nodes have it. zcsmgr requires protocol C.
	protocol C;
	device /dev/drbd0 minor 0;
	meta-disk internal;

	net {
		# How fast a dead peer is detected; failover waits for that. The intervals are in
		# seconds, the two timeouts in tenths of a second.
		ping-int 2;
		connect-int 2;
		ping-timeout 5;
		timeout 15;
		verify-alg sha256;
		# For a link of 1 Gbit/s, like the rates below. With the default, DRBD 8.4 resyncs at
		# no more than 40 MiB/s. `zcsmgr check` names the values for a faster link.
		max-buffers 8000;
		# No automatic split-brain recovery: an operator decides which data to keep.
		after-sb-0pri disconnect;
		after-sb-1pri disconnect;
		after-sb-2pri disconnect;
	}

	disk {
		# A Primary that loses its peer suspends I/O and calls the fence-peer handler, until
		# the peer's replica is certain to be out of use. (DRBD 9 has this in net.)
		fencing resource-and-stonith;
		# Resync speed. DRBD's defaults allow 250 KiB/s under load, and ramp up slowly.
		# c-min-rate is what a resync may use while the service is writing, c-max-rate the
		# limit while it is idle. Lower that if other traffic needs the replication link.
		c-min-rate 20M;
		c-max-rate 200M;
		c-fill-target 4M;
		# Scattered writes stay fast within 25 GiB. As much is resynced after a crash.
		al-extents 6433;
	}

	handlers {
		# The path from `command -v zcsmgr`; a source build may be in /usr/local/sbin.
		fence-peer "/usr/sbin/zcsmgr drbd-fence-peer";
	}

	on astapor {
		disk /dev/vdb1;
		address 192.168.10.1:7788;
	}
	on braavos {
		disk /dev/vdb1;
		address 192.168.10.2:7788;
	}
}
