/** Presents a service's settings to the payload readers, which work with plain texts. */
import { relaxKey } from '../../../base/settings/settingKeys.ts';
import type { CodeLocation } from '../../../formats/messages/shape/declaredPayload.ts';
import type { SiteSettings } from '../../scan/payload/payloadType.ts';
import { getValue } from '../model/fact.ts';
import { ServiceSettings } from '../settings/serviceSettings.ts';

/** For a site in a configuration file, it selects the first of the candidates in which that line applies. */
export function toSiteSettings(site: CodeLocation, candidates: readonly ServiceSettings[]): SiteSettings {
  const listKeys = (candidate: ServiceSettings): readonly string[] =>
    candidate
      .list()
      .flatMap(({ key, source }) => (source.path === site.path && source.line === site.line ? key : []));
  const settings =
    candidates.find((candidate) => listKeys(candidate)[0]) ?? candidates[0] ?? new ServiceSettings();
  return {
    siteKeys: listKeys(settings),
    get: (key) => getValue(settings.get(key)),
    getBelow: (prefixes) =>
      new Map(
        prefixes
          .flatMap((prefix) => [...settings.getBelow(prefix)])
          .map(([key, fact]) => [relaxKey(key), getValue(fact) ?? `\${${key}}`]),
      ),
    expand: (text) => getValue(settings.expand(text, site)) ?? text,
  };
}
