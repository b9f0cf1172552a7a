import type { RendererKind } from './choose-face.ts';
import type { Renderer, RendererOptions } from './face.ts';
import { createJsonRenderer } from './json-face.ts';
import { createPlainRenderer } from './plain-face.ts';
import { createTuiRenderer } from './screen-face.ts';

/** Creates a renderer of this kind on these streams. It reads neither the environment nor the process. */
export function createRenderer({ kind, ...options }: RendererOptions & { readonly kind: RendererKind }): Renderer {
  switch (kind) {
    case 'screen':
      return createTuiRenderer(options);
    case 'plain':
      return createPlainRenderer(options);
    case 'json':
      return createJsonRenderer(options);
  }
}
