/** The host's side of the browser's picker and input dialogs. Values and callbacks never leave the host. */
import { errorMessage } from '../../base/errors.ts';
import type { CallResult, PickRow } from '../../views/dashboard/host/browserProtocol.ts';
import type {
  InputMessage,
  InputOptions,
  PickEntry,
  PickOptions,
  PromptOptions,
} from '../../views/dashboard/host/dashboardHost.ts';
import type { PageCalls } from './pageCalls.ts';

/** Returns the selected values, or undefined if the user cancels. */
export async function pickInPage<Value>(
  calls: PageCalls,
  initial: readonly PickEntry<Value>[],
  options: PickOptions<Value> & { readonly isMultiple: boolean },
): Promise<Value[] | undefined> {
  let entries = initial;
  const getTypedItems = (text: string) =>
    (text.trim() === '' ? options.itemsWithoutText : options.itemsForText?.(text.trim())) ?? [];
  const toTyped = (text: string) => ({ text, rows: getTypedItems(text).map(toRow) });
  const call = calls.start(
    {
      kind: 'pick',
      ...toPrompt(options),
      rows: entries.map(toRow),
      isMultiple: options.isMultiple,
      isBusy: options.moreEntries !== undefined,
      matchOnDescription: options.matchOnDescription ?? false,
      acceptsText: options.itemsForText !== undefined,
      typed: toTyped(options.value ?? ''),
    },
    (text) => call.change({ typed: toTyped(text) }),
  );
  void options.moreEntries?.then((more) => {
    entries = [...initial, ...more];
    call.change({ rows: entries.map(toRow), isBusy: false });
  });
  const { text, indexes, button } = handleBack(await call.result, options);
  const candidates = text === undefined ? entries : getTypedItems(text);
  return indexes?.flatMap((index) => {
    const entry = candidates[index];
    if (entry === undefined || 'separator' in entry) return [];
    const value = button === undefined ? entry.value : entry.buttons?.[button]?.value;
    return value === undefined ? [] : [value];
  });
}

/** The host validates the submitted text and then closes the dialog, so the page cannot skip validation. */
export async function inputInPage(calls: PageCalls, options: InputOptions): Promise<string | undefined> {
  let accepted: string | undefined;
  let latestCheck = 0;
  // A submission can have effects, such as creating a topic. Other input is ignored until it has finished.
  let isSubmitting = false;
  const check = async (text: string, isSubmit: boolean): Promise<void> => {
    if (isSubmitting) return;
    isSubmitting = isSubmit;
    const current = ++latestCheck;
    if (isSubmit) call.change({ isBusy: true });
    const message = await validate(text, options, isSubmit);
    if (current !== latestCheck) return;
    if (isSubmit && message?.severity !== 'error') {
      accepted = text;
      call.end();
    } else {
      isSubmitting = false;
      call.change({ message: message ?? null, isBusy: false });
    }
  };
  const call = calls.start(
    {
      kind: 'input',
      ...toPrompt(options),
      prompt: options.prompt,
      selection: options.selection,
      isBusy: false,
    },
    (text, isSubmit) => void check(text, isSubmit),
  );
  if (options.value) void check(options.value, false);
  handleBack(await call.result, options);
  return accepted;
}

async function validate(
  text: string,
  options: InputOptions,
  isSubmit: boolean,
): Promise<InputMessage | undefined> {
  try {
    const message = await options.validate?.(text);
    if (!isSubmit || message?.severity === 'error') return message;
    const problem = await options.validateOnAccept?.(text);
    return problem === undefined ? undefined : { severity: 'error', message: problem };
  } catch (error) {
    return { severity: 'error', message: errorMessage(error) };
  }
}

function handleBack(result: CallResult | undefined, { step }: PromptOptions): CallResult {
  if (result?.isBack !== true) return result ?? {};
  step?.onBack();
  return {};
}

function toPrompt({ title, placeholder, step, value = '' }: PromptOptions & { readonly value?: string }) {
  return { value, title, placeholder, step: step && { number: step.number, total: step.total } };
}

function toRow<Value>(entry: PickEntry<Value>): PickRow {
  if ('separator' in entry)
    return { ...toRow({ label: entry.separator, value: undefined }), kind: 'separator' };
  // Callers may add their own fields to an item, so only the known ones are copied.
  const { label, description = '', detail = '', icon = '', isSelected = false } = entry;
  const buttons = (entry.buttons ?? []).map((button) => ({ icon: button.icon, tooltip: button.tooltip }));
  const kind = entry.value === undefined ? 'information' : 'item';
  return {
    kind,
    label,
    description,
    detail,
    icon,
    isSelected,
    isFallback: entry.isFallback,
    buttons,
  };
}
