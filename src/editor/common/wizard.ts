/** Binds the shared wizard steps to the editor's dialogs. */
import {
  promptChoice as promptHostChoice,
  promptText as promptHostText,
  promptStep,
  type StepChoice,
  type StepHeader,
  type StepResult,
  type TextPromptOptions,
} from '../../views/dashboard/host/wizard.ts';
import { input } from './quickInputs.ts';
import { vsCodeDialogs } from './vsCodeDialogs.ts';

export {
  mapStepResult,
  promptStep,
  runWizard,
  type StepChoice,
  type StepHeader,
  type StepResult,
  type WizardStep,
} from '../../views/dashboard/host/wizard.ts';

export function promptText(options: TextPromptOptions, position: StepHeader): Promise<StepResult<string>> {
  return promptHostText(vsCodeDialogs, options, position);
}

/** Hides the text, and keeps its leading and trailing spaces. */
export function promptPassword(
  { prompt, value, validate }: Pick<TextPromptOptions, 'prompt' | 'value' | 'validate'>,
  position: StepHeader,
): Promise<StepResult<string>> {
  const validateOnAccept = async (text: string): Promise<string | undefined> => validate?.(text);
  return promptStep(position, (header) =>
    input({ ...header, prompt, value, password: true, validateOnAccept }),
  );
}

export function promptChoice<Value>(
  placeholder: string,
  choices: readonly StepChoice<Value>[],
  current: Value,
  position: StepHeader,
): Promise<StepResult<Value>> {
  return promptHostChoice(vsCodeDialogs, placeholder, choices, current, position);
}
