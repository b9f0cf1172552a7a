import { beforeEach } from 'vitest';
import { defaultRequestTimeout, setRequestTimeout } from '../../core/values/timeout-scale.ts';

// `--timeout` is process-wide, and test files share their modules.
beforeEach(() => setRequestTimeout(defaultRequestTimeout));
