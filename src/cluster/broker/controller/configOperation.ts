/**
 * The operations of IncrementalAlterConfigs: set, delete, append to a list and subtract from a list
 * (KIP-339).
 */

export interface AlterConfigOp {
  readonly name: string;
  readonly configOperation: number;
  readonly value: string | null;
}

/** Kafka's AlterConfigOp.OpType. The index is the wire code. */
const operations = ['SET', 'DELETE', 'APPEND', 'SUBTRACT'] as const;

/** The wire code of SET. */
export const setOperation = operations.indexOf('SET');

export type ConfigOperation = (typeof operations)[number];

/** @returns undefined for an unknown code */
export function parseOperation({ configOperation }: AlterConfigOp): ConfigOperation | undefined {
  return operations[configOperation];
}

/**
 * @param current the current value, or the default if none is set
 * @returns the new value, or null if the config is deleted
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
