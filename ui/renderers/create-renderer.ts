import type { RendererKind } from './choose-renderer.ts';
import { createJsonRenderer } from './json-renderer.ts';
import { createPlainRenderer } from './plain-renderer.ts';
import type { Renderer, RendererOptions } from './renderer.ts';
import { createTuiRenderer } from './tui-renderer.ts';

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
