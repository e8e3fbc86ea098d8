/** Reads each row of a CSV table as one JSON value, and reports where the types come from. */
import type { Localizer } from '../../../base/localizer.ts';
import { truncateText } from '../../../formats/kafkaFile/syntax.ts';
import type { CellDoubt } from '../../../formats/messages/csv/columnDoubts.ts';
import {
  chooseRowType,
  createTypedCellReader,
  findFieldPath,
  type RowType,
  selectCommaColumns,
  type TypedTable,
} from '../../../formats/messages/csv/csvTypes.ts';
import { printCsvObjects } from '../../../formats/messages/csv/printCsvObjects.ts';
import type { JsonItem } from '../../../formats/messages/json/jsonDocument.ts';
import { formatFields } from './inputWarner.ts';

const maxDescribedDoubts = 5;

/** @throws {FileSyntaxError} at an invalid row */
export function* readRowValues(
  table: TypedTable,
  types: readonly RowType[],
  l10n: Localizer,
  onWarning: (text: string) => void,
): Generator<JsonItem> {
  const rowType = chooseRowType(table, types);
  const reported = new Set<string>();
  const doubts = new Map<string, CellDoubt>();
  const readCell = createTypedCellReader(
    table,
    rowType,
    (line, column, expected) => {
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
    },
    (column, doubt) => doubts.set(column, doubt),
  );
  onWarning(describeTypes(table, rowType, l10n));
  for (const text of describeCommaColumns(table, rowType, l10n)) onWarning(text);
  for (const text of describeDoubts(doubts, l10n)) onWarning(text);
  yield* printCsvObjects(table, rowType, readCell);
}

function describeTypes(
  { header: { line }, names }: TypedTable,
  rowType: RowType | undefined,
  l10n: Localizer,
): string {
  if (rowType === undefined)
    return l10n.t(
      'Each row is sent as a JSON object, with the names in line {0}. The types are inferred from the cells.',
      line,
    );
  const flatNames = names.filter((name) => name.includes('.') && findFieldPath(rowType, name) === undefined);
  if (flatNames.length === 0)
    return l10n.t(
      'Each row is sent as a JSON object, with the names in line {0} and the types of {1}.',
      line,
      rowType.name,
    );
  return l10n.t(
    'Each row is sent as a JSON object, with the names in line {0}. These columns are not nested, because {1} has no such paths: {2}.',
    line,
    rowType.name,
    formatFields(flatNames),
  );
}

function* describeCommaColumns(
  table: TypedTable,
  rowType: RowType | undefined,
  l10n: Localizer,
): Generator<string> {
  const columns = selectCommaColumns(table, rowType);
  if (columns.size === 0) return;
  yield l10n.t(
    'These columns are read with decimal commas, so 1.200,5 is sent as 1200.5: {0}. To send a column as text, quote only its cells.',
    formatFields(table.names.filter((_name, column) => columns.has(column))),
  );
}

function* describeDoubts(doubts: ReadonlyMap<string, CellDoubt>, l10n: Localizer): Generator<string> {
  for (const [name, { kind, line, text }] of [...doubts].slice(0, maxDescribedDoubts)) {
    const column = truncateText(name);
    if (kind === 'thousands')
      yield l10n.t(
        '"{0}" in line {1} is {2}, which is sent as a decimal number. If the point separates thousands, write {3}.',
        column,
        line,
        text,
        text.replace('.', ''),
      );
    else
      yield l10n.t(
        'The column "{0}" is sent as text, because line {1} has "{2}". To send numbers or booleans, clear such cells, or write them like 1234.5 or true.',
        column,
        line,
        truncateText(text),
      );
  }
  const otherColumns = [...doubts.keys()].slice(maxDescribedDoubts);
  if (otherColumns.length > 0) yield l10n.t('More columns with such cells: {0}.', formatFields(otherColumns));
}
