-- SPDX-License-Identifier: GPL-2.0-or-later
-- The volume tables have Zimbra's columns, and mailbox has some. store.py creates the databases mboxgroupN.
FLUSH PRIVILEGES;
GRANT ALL ON *.* TO root@localhost IDENTIFIED BY 'lab-mysql-root-password' WITH GRANT OPTION;
GRANT ALL ON *.* TO zimbra IDENTIFIED BY 'lab-mysql-password' WITH GRANT OPTION;
CREATE DATABASE zimbra CHARACTER SET utf8;
USE zimbra;

CREATE TABLE volume (
	id TINYINT UNSIGNED AUTO_INCREMENT PRIMARY KEY, type TINYINT NOT NULL,
	name VARCHAR(255) NOT NULL UNIQUE, path TEXT NOT NULL UNIQUE,
	file_bits SMALLINT DEFAULT 12, file_group_bits SMALLINT DEFAULT 8,
	mailbox_bits SMALLINT DEFAULT 12, mailbox_group_bits SMALLINT DEFAULT 8,
	compress_blobs BOOLEAN DEFAULT 0, compression_threshold BIGINT DEFAULT 4096,
	metadata MEDIUMTEXT, store_type TINYINT DEFAULT 1, store_manager_class VARCHAR(255));
INSERT INTO volume (type, name, path)
	VALUES (1, 'message1', '/opt/zimbra/store'), (10, 'index1', '/opt/zimbra/index');

CREATE TABLE current_volumes (
	message_volume_id TINYINT UNSIGNED NOT NULL, secondary_message_volume_id TINYINT UNSIGNED,
	index_volume_id TINYINT UNSIGNED NOT NULL, next_mailbox_id INT UNSIGNED NOT NULL);
INSERT INTO current_volumes VALUES (1, NULL, 2, 1);

CREATE TABLE mailbox (
	id INT UNSIGNED PRIMARY KEY, group_id INT UNSIGNED NOT NULL, account_id VARCHAR(127) NOT NULL UNIQUE,
	index_volume_id TINYINT UNSIGNED NOT NULL, item_id_checkpoint INT UNSIGNED NOT NULL DEFAULT 256,
	change_checkpoint INT UNSIGNED NOT NULL DEFAULT 1, comment VARCHAR(255));
