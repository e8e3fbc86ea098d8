/** The error for invalid command-line input. */
export { UsageError } from '../base/errors.ts';
