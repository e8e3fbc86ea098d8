/** Explains why the operating system denies access to a port. */
import type { Localizer } from '../localizer.ts';

/** The reason why the operating system denies access to a port (`EACCES`). */
export type PortDenial = 'reserved' | 'privileged';

export function describePortDenial(port: number, denial: PortDenial, l10n: Localizer): string {
  return denial === 'privileged'
    ? l10n.t('Port {0} requires administrator permissions, as all ports below 1024 do.', String(port))
    : l10n.t(
        'Port {0} is reserved by the operating system. On Windows, Hyper-V and WSL reserve ranges of ports.',
        String(port),
      );
}
