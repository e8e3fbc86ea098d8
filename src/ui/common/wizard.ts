/**
 * A multi-step input built on VS Code's quick picks and input boxes. The user can go back from any step, and
 * nothing is applied until the last step is complete.
 */
import * as vscode from 'vscode';

export type StepResult<Value> =
  | { readonly kind: 'next'; readonly value: Value }
  | { readonly kind: 'back' | 'cancel' };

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
): Promise<State | undefined> {
  let state = initialState;
  for (let index = 0; index < steps.length; ) {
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

export interface TextPromptOptions {
  readonly prompt: string;
  readonly value: string;
  readonly placeholder?: string;
  /** Hides the text, and keeps its leading and trailing spaces. */
  readonly password?: boolean;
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

export function promptText(options: TextPromptOptions, position: StepHeader): Promise<StepResult<string>> {
  const input = vscode.window.createInputBox();
  configureInput(input, position);
  input.prompt = options.prompt;
  input.value = options.value;
  input.placeholder = options.placeholder;
  input.password = options.password ?? false;
  const selectPlaceholder = (): boolean => {
    const range = options.findPlaceholder?.(input.value);
    if (range !== undefined) input.valueSelection = [range.start, range.end];
    return range !== undefined;
  };
  selectPlaceholder();
  return showInput(input, (resolve) => {
    input.onDidChangeValue(() => {
      input.validationMessage = undefined;
    });
    input.onDidAccept(async () => {
      if (selectPlaceholder()) return;
      const value = input.password ? input.value : input.value.trim();
      const error = options.validate?.(value);
      input.validationMessage = error;
      if (error !== undefined) return;
      if (options.validateAsync !== undefined) {
        [input.busy, input.enabled] = [true, false];
        const asyncError = await options.validateAsync(value);
        [input.busy, input.enabled] = [false, true];
        input.validationMessage = asyncError;
        if (asyncError !== undefined) return;
      }
      resolve({ kind: 'next', value });
    });
  });
}

export interface StepChoice<Value> {
  readonly label: string;
  readonly description?: string;
  readonly detail?: string;
  readonly value: Value;
}

export function promptChoice<Value>(
  placeholder: string,
  choices: readonly StepChoice<Value>[],
  current: Value,
  position: StepHeader,
): Promise<StepResult<Value>> {
  const picker = vscode.window.createQuickPick<vscode.QuickPickItem & { readonly value: Value }>();
  configureInput(picker, position);
  picker.placeholder = placeholder;
  picker.matchOnDescription = true;
  picker.items = choices.map((choice) => ({ ...choice }));
  picker.activeItems = picker.items.filter((item) => item.value === current);
  return showInput(picker, (resolve) => {
    picker.onDidAccept(() => {
      const [selected] = picker.selectedItems;
      if (selected !== undefined) resolve({ kind: 'next', value: selected.value });
    });
  });
}

type Input = vscode.InputBox | vscode.QuickPick<vscode.QuickPickItem>;

/** Sets the title, step number and Back button of an input. */
export function configureInput(input: Input, position: StepHeader): void {
  input.title = position.title;
  input.step = position.step;
  input.totalSteps = position.total;
  input.ignoreFocusOut = true;
  input.buttons = position.step > 1 ? [vscode.QuickInputButtons.Back] : [];
}

/** Shows an input, and resolves when the user accepts it, goes back or cancels. */
export function showInput<Value>(
  input: Input,
  listen: (resolve: (result: StepResult<Value>) => void) => void,
): Promise<StepResult<Value>> {
  return new Promise((resolve) => {
    const finish = (result: StepResult<Value>): void => {
      resolve(result);
      input.dispose();
    };
    listen(finish);
    input.onDidTriggerButton(() => finish({ kind: 'back' }));
    input.onDidHide(() => finish({ kind: 'cancel' }));
    input.show();
  });
}
