/** Chains prompts. A picker that closes returns the focus to the dashboard, which closes the next one. */
import type { HostDialogs, PickEntry, PickOptions } from './dashboardHost.ts';

/** Returns the result of `next`, which runs before the picker closes, or undefined if the user cancels. */
export async function pickAndContinue<Value, Result>(
  host: Pick<HostDialogs, 'pick'>,
  entries: readonly PickEntry<Value>[],
  options: PickOptions<Value>,
  next: (value: Value) => Promise<Result>,
): Promise<Result | undefined> {
  let result: Result | undefined;
  await host.pick(entries, {
    ...options,
    async followUp(value) {
      result = await next(value);
    },
  });
  return result;
}
