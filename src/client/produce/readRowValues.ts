/** Reads each row of a CSV table as one JSON value, and reports where the types come from. */
import type { Localizer } from '../../base/localizer.ts';
import { readCsvObjects } from '../../messages/csvObjects.ts';
import type { CsvTable } from '../../messages/csvText.ts';
import { chooseRowType, createTypedCellReader, type RowType } from '../../messages/csvTypes.ts';
import type { JsonItem } from '../../messages/jsonDocument.ts';
import { printJson } from '../../schema/exactJson.ts';

/** @throws {FileSyntaxError} at an invalid row */
export function* readRowValues(
  table: CsvTable,
  types: readonly RowType[],
  l10n: Localizer,
  onWarning: (text: string) => void,
): Generator<JsonItem> {
  const rowType = chooseRowType(table, types);
  const reported = new Set<string>();
  const readCell = createTypedCellReader(table, rowType, (line, column, expected) => {
    if (reported.has(column)) return;
    reported.add(column);
    onWarning(
      'example' in expected
        ? l10n.t(
            '"{0}" in line {1} may not be valid for {2}. Use a value such as {3}.',
            column,
            line,
            rowType?.name ?? '',
            expected.example,
          )
        : l10n.t(
            '"{0}" in line {1} does not have the type {2}, so it stays text.',
            column,
            line,
            expected.type,
          ),
    );
  });
  const { line } = table.header;
  onWarning(
    rowType === undefined
      ? l10n.t(
          'Each row is sent as a JSON object, with the names in line {0}. The types are inferred from the cells.',
          line,
        )
      : l10n.t(
          'Each row is sent as a JSON object, with the names in line {0} and the types of {1}.',
          line,
          rowType.name,
        ),
  );
  if (table.names.includes('')) onWarning(l10n.t('Columns without a name are ignored.'));
  for (const row of readCsvObjects(table, readCell)) yield { line: row.line, json: printJson(row.data) };
}
