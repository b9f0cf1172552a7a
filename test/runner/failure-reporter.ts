import type { Reporter, TestCase, TestModule, TestSuite, Vitest } from 'vitest/node';

/** Prints each error with its diff and stack as soon as it is known. Vitest prints them only when the suite has ended. */
export default class FailureReporter implements Reporter {
  #vitest: Vitest | undefined;

  onInit(vitest: Vitest): void {
    this.#vitest = vitest;
  }

  onTestCaseResult(test: TestCase): void {
    this.#print(test.module, ` > ${test.fullName}`, test.result().errors ?? []);
  }

  /** Errors of the hooks of a `describe`. */
  onTestSuiteResult(suite: TestSuite): void {
    this.#print(suite.module, ` > ${suite.fullName}`, suite.errors());
  }

  /** Errors of loading the file, and of its hooks. */
  onTestModuleEnd(module: TestModule): void {
    this.#print(module, '', module.errors());
  }

  #print({ project, relativeModuleId }: TestModule, title: string, errors: readonly unknown[]): void {
    for (const error of errors) {
      this.#vitest?.logger.error(`\nFAILED ${relativeModuleId}${title}`);
      this.#vitest?.logger.printError(error, { project });
    }
  }
}
