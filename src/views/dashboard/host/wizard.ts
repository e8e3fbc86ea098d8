/**
 * A multi-step input built on the host's prompts. The user can go back from any step, and nothing is applied
 * until the last step is complete.
 */
import type { HostDialogs, PromptOptions } from './dashboardHost.ts';

export type StepResult<Value> =
  { readonly kind: 'next'; readonly value: Value } | { readonly kind: 'back' | 'cancel' };

/** Converts the value of a `next` result. Other results are returned unchanged. */
export function mapStepResult<From, To>(
  result: StepResult<From>,
  convert: (value: From) => To,
): StepResult<To> {
  return result.kind === 'next' ? { kind: 'next', value: convert(result.value) } : result;
}

export interface StepHeader {
  readonly title: string;
  readonly step: number;
  readonly total: number;
}

/** One step of a wizard. It prompts the user and returns the changes to the wizard's state. */
export interface WizardStep<State> {
  /** Returns whether the step applies to the current state. If omitted, the step always runs. */
  isNeeded?(state: State): boolean;
  run(state: State, position: StepHeader): Promise<StepResult<Partial<State>>>;
}

/** Returns the final state, or undefined if the user cancels. */
export async function runWizard<State extends object>(
  title: string,
  steps: readonly WizardStep<State>[],
  initialState: State,
  firstIndex = 0,
): Promise<State | undefined> {
  let state = initialState;
  for (let index = firstIndex; index < steps.length;) {
    const needed = steps.filter((step) => step.isNeeded?.(state) ?? true);
    const step = steps[index];
    if (step === undefined || !needed.includes(step)) {
      index += 1;
      continue;
    }
    const position = { title, step: needed.indexOf(step) + 1, total: needed.length };
    const result = await step.run(state, position);
    if (result.kind === 'cancel') return undefined;
    if (result.kind === 'back') {
      const previous = needed[needed.indexOf(step) - 1];
      index = previous === undefined ? 0 : steps.indexOf(previous);
    } else if (result.kind === 'next') {
      state = { ...state, ...result.value };
      index += 1;
    }
  }
  return state;
}

/** Shows one prompt with the title, step number and Back button of its position. */
export async function promptStep<Value>(
  { title, step, total }: StepHeader,
  show: (header: PromptOptions) => Promise<Value | undefined>,
): Promise<StepResult<Value>> {
  let kind: 'back' | 'cancel' = 'cancel';
  const onBack = (): void => {
    kind = 'back';
  };
  const value = await show({ title, step: { number: step, total, onBack } });
  return value === undefined ? { kind } : { kind: 'next', value };
}

export interface TextPromptOptions {
  readonly prompt: string;
  readonly value: string;
  readonly placeholder?: string;
  /**
   * Returns the range of the first placeholder that the user must replace. The range is selected, and the
   * input is not accepted until it is replaced.
   */
  findPlaceholder?(text: string): { readonly start: number; readonly end: number } | undefined;
  /** Returns an error message, or undefined if the text is valid. */
  validate?(text: string): string | undefined;
  /**
   * A slower check, such as a request to the cluster, that runs after `validate` passes. If it returns a
   * message, the input stays open with its text.
   */
  validateAsync?(text: string): Promise<string | undefined>;
}

/** Returns the trimmed text. */
export async function promptText(
  host: HostDialogs,
  options: TextPromptOptions,
  position: StepHeader,
): Promise<StepResult<string>> {
  const { prompt, value, placeholder = '', findPlaceholder, validate, validateAsync } = options;
  const selection = findPlaceholder?.(value);
  const validateOnAccept = async (text: string): Promise<string | undefined> => {
    if (findPlaceholder?.(text) !== undefined) return undefined;
    return validate?.(text.trim()) ?? (await validateAsync?.(text.trim()));
  };
  const result = await promptStep(position, (header) =>
    host.input({ ...header, prompt, value, placeholder, validateOnAccept, ...(selection && { selection }) }),
  );
  if (result.kind === 'next' && findPlaceholder?.(result.value) !== undefined) {
    return await promptText(host, { ...options, value: result.value }, position);
  }
  return mapStepResult(result, (text) => text.trim());
}

export interface StepChoice<Value> {
  readonly label: string;
  readonly description?: string;
  readonly detail?: string;
  readonly value: Value;
}

export async function promptChoice<Value>(
  host: HostDialogs,
  placeholder: string,
  choices: readonly StepChoice<Value>[],
  current: Value,
  position: StepHeader,
): Promise<StepResult<Value>> {
  // The item's value is the whole choice, because a choice may have the value undefined.
  const items = choices.map((choice) => ({ ...choice, value: choice, isSelected: choice.value === current }));
  const result = await promptStep(position, (header) =>
    host.pick(items, { ...header, placeholder, matchOnDescription: true }),
  );
  return mapStepResult(result, ({ value }) => value);
}
