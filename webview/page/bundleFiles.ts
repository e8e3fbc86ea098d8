/** Locates and loads the files that are next to the page's bundle. */

/** `currentScript` is only set while the bundle loads. */
const bundleScript = globalThis.document?.currentScript;

export function getBundleFileUrl(name: string): URL {
  return new URL(name, new URL(bundleScript?.getAttribute('src') ?? '', document.baseURI));
}

/** Runs another bundle. Resolves to false if it cannot be loaded. */
export function loadScript(name: string): Promise<boolean> {
  const script = document.createElement('script');
  script.nonce = bundleScript?.nonce ?? '';
  script.src = getBundleFileUrl(name).href;
  return new Promise((resolve) => {
    script.onload = () => resolve(true);
    script.onerror = () => resolve(false);
    document.head.append(script);
  });
}
