/**
 * What IncrementalAlterConfigs does with one config: set it, take it back, add to a list or take from it
 * (KIP-339).
 */

export interface AlterConfigOp {
  readonly name: string;
  readonly configOperation: number;
  readonly value: string | null;
}

/** AlterConfigOp.OpType: their places are their codes. */
const operations = ['SET', 'DELETE', 'APPEND', 'SUBTRACT'] as const;

/** The code that sets a config. */
export const setOperation = operations.indexOf('SET');

export type ConfigOperation = (typeof operations)[number];

/** @returns undefined for a code that means nothing */
export function parseOperation({ configOperation }: AlterConfigOp): ConfigOperation | undefined {
  return operations[configOperation];
}

/**
 * @param current what is set, or the default
 * @returns what is set afterwards, null when nothing is
 */
export function applyOperation(
  operation: ConfigOperation,
  value: string | null,
  current: string,
): string | null {
  const items = current.split(',').filter((item) => item !== '');
  const operands = (value ?? '').split(',');
  switch (operation) {
    case 'SET':
      return value;
    case 'DELETE':
      return null;
    case 'APPEND':
      return [...items, ...operands.filter((item) => !items.includes(item))].join(',');
    case 'SUBTRACT':
      return items.filter((item) => !operands.includes(item)).join(',');
  }
}
