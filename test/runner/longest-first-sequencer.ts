import { relative } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { longestFirst } from './test-files.ts';

/** Starts long files first, so that the workers finish together. Vitest's own durations are missing in a fresh clone. */
export class LongestFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const byProject = Map.groupBy(await super.sort(files), ({ project }) => project.name);
    return [...byProject.values()].flatMap((some) =>
      longestFirst(some, ({ moduleId }) => relative(process.cwd(), moduleId)),
    );
  }
}
