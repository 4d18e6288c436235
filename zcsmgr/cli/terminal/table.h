/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prints text in aligned columns. The last one may be long: it is wrapped. */
#ifndef ZCSMGR_CLI_TABLE_H
#define ZCSMGR_CLI_TABLE_H

#include "output.h"

enum { TABLE_COLUMNS = 8, TABLE_ROWS = 64, TABLE_CELL_SIZE = 1024 };

struct table {
	unsigned columns, rows;
	struct {
		char text[TABLE_CELL_SIZE];
		enum output_style style;
	} cells[TABLE_ROWS][TABLE_COLUMNS];
};

/* Adds a row of empty cells; if the table is full, the last row is replaced. */
void table_row(struct table *table);
/* Writes a cell of the last row. */
void table_cell(struct table *table, unsigned column, enum output_style style, const char *format,
		...) __attribute__((format(printf, 4, 5)));
/* Prints all rows, indented by that number of spaces. */
void table_print(const struct table *table, FILE *out, unsigned indent);

#endif
