import { filledValues } from '../../talos/diff/filled-values.ts';

// Test files share their modules, so a secret that an earlier file loaded would be masked in this one's output.
(filledValues() as Set<string>).clear();
