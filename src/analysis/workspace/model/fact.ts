/** A statement about the user's project, with the evidence for it. */

/** A caller must handle all three kinds. An unknown fact has no value, so it cannot become a default. */
export type Fact<Value> = KnownFact<Value> | InferredFact<Value> | UnknownFact;

export interface SourceLine {
  /** The path relative to the scanned folder, with forward slashes. */
  readonly path: string;
  /** The zero-based line. */
  readonly line: number;
}

/** A value that the project's code or configuration contains. */
export interface KnownFact<Value> {
  readonly kind: 'known';
  readonly value: Value;
  readonly source: SourceLine;
}

/** A value that follows from a convention, and may differ at run time. */
export interface InferredFact<Value> {
  readonly kind: 'inferred';
  readonly value: Value;
  readonly reason: InferenceReason;
}

export interface UnknownFact {
  readonly kind: 'unknown';
  /** The expression or setting that could not be resolved, if there is one. */
  readonly source?: SourceLine | undefined;
}

export type InferenceReason =
  /** The framework derives the value from the application's name. */
  | 'application-name'
  /** Only profiles that no file activates set the value, and they agree. */
  | 'inactive-profile'
  /** The default of a placeholder, which a source that Eddy cannot read may override. */
  | 'placeholder-default'
  /** The configured value of a field, which code in another file may overwrite. */
  | 'assignable-field'
  /** The service configures one value, but Eddy could not follow it to this use. */
  | 'only-value-in-service';

/** Returns undefined for a missing or unknown fact. */
export function getValue<Value>(fact: Fact<Value> | undefined): Value | undefined {
  return fact?.kind === 'unknown' ? undefined : fact?.value;
}
