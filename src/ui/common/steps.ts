/**
 * Questions one after the other in the editor's own input: each can be gone back from, and nothing happens
 * before the last one.
 */
import * as vscode from 'vscode';

export type StepResult<Value> =
  | { readonly kind: 'next'; readonly value: Value }
  | { readonly kind: 'back' | 'cancel' };

/** What an answer says, in another form. */
export function mapStepResult<From, To>(
  result: StepResult<From>,
  convert: (value: From) => To,
): StepResult<To> {
  return result.kind === 'next' ? { kind: 'next', value: convert(result.value) } : result;
}

export interface StepPosition {
  readonly title: string;
  readonly step: number;
  readonly total: number;
}

/** One question: asks, and puts the answer into what is known so far. */
export interface WizardStep<State> {
  /** Whether it has to be asked, given what is known; always when left out. */
  isNeeded?(state: State): boolean;
  run(state: State, position: StepPosition): Promise<StepResult<Partial<State>>>;
}

/** @returns undefined when the user changes their mind */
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
   * The first part of a text that still has to be typed over: it is selected, and there is no going on
   * before.
   */
  gap?(text: string): { readonly start: number; readonly end: number } | undefined;
  /** What is wrong with it, as a sentence; undefined when it will do. */
  problem?(text: string): string | undefined;
  /**
   * Asked when there is no such problem: why somebody else, such as the cluster, refuses it. Then the text
   * stays in the field.
   */
  refusal?(text: string): Promise<string | undefined>;
}

export function promptText(options: TextPromptOptions, position: StepPosition): Promise<StepResult<string>> {
  const input = vscode.window.createInputBox();
  configureInput(input, position);
  input.prompt = options.prompt;
  input.value = options.value;
  input.placeholder = options.placeholder;
  input.password = options.password ?? false;
  const selectGap = (): boolean => {
    const gap = options.gap?.(input.value);
    if (gap !== undefined) input.valueSelection = [gap.start, gap.end];
    return gap !== undefined;
  };
  selectGap();
  return showInput(input, (resolve) => {
    input.onDidChangeValue(() => {
      input.validationMessage = undefined;
    });
    input.onDidAccept(async () => {
      if (selectGap()) return;
      const value = input.password ? input.value : input.value.trim();
      const problem = options.problem?.(value);
      input.validationMessage = problem;
      if (problem !== undefined) return;
      if (options.refusal !== undefined) {
        [input.busy, input.enabled] = [true, false];
        const refusal = await options.refusal(value);
        [input.busy, input.enabled] = [false, true];
        input.validationMessage = refusal;
        if (refusal !== undefined) return;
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
  position: StepPosition,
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

/** Gives an input its title, its place among the steps, and a way back. */
export function configureInput(input: Input, position: StepPosition): void {
  input.title = position.title;
  input.step = position.step;
  input.totalSteps = position.total;
  input.ignoreFocusOut = true;
  input.buttons = position.step > 1 ? [vscode.QuickInputButtons.Back] : [];
}

/** Shows an input until it is answered, gone back from or given up. */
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
