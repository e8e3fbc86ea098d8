/** The steps of the wizards that only the editor has, built on VS Code's quick picks and input boxes. */
import * as vscode from 'vscode';
import {
  promptChoice as promptHostChoice,
  type StepChoice,
  type StepHeader,
  type StepResult,
  type TextPromptOptions,
} from '../../views/dashboard/host/wizard.ts';
import { createInputBox } from './prompts.ts';
import { vsCodeDialogs } from './vsCodeDialogs.ts';

export {
  mapStepResult,
  runWizard,
  type StepChoice,
  type StepHeader,
  type StepResult,
  type WizardStep,
} from '../../views/dashboard/host/wizard.ts';

interface EditorTextOptions extends TextPromptOptions {
  /** Hides the text, and keeps its leading and trailing spaces. */
  readonly password?: boolean;
}

export function promptText(options: EditorTextOptions, position: StepHeader): Promise<StepResult<string>> {
  const input = createInputBox();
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

export function promptChoice<Value>(
  placeholder: string,
  choices: readonly StepChoice<Value>[],
  current: Value,
  position: StepHeader,
): Promise<StepResult<Value>> {
  return promptHostChoice(vsCodeDialogs, placeholder, choices, current, position);
}

type Input = vscode.InputBox | vscode.QuickPick<vscode.QuickPickItem>;

/** Sets the title, step number and Back button of an input. */
export function configureInput(input: Input, position: StepHeader): void {
  input.title = position.title;
  if (position.total === 1) return;
  input.step = position.step;
  input.totalSteps = position.total;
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
