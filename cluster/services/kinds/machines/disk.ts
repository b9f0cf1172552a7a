import { unquoted } from '../../chart/template-text.ts';
import { defineService } from '../../service-kind.ts';
import { amount } from '../../values/amount.ts';
import { matching } from '../../values/value-rule.ts';

const blank = 'blank';

export const disk = defineService({
  id: 'disk',
  purpose: 'a disk for a virtual machine, from an image or blank',
  needs: ['kubevirt-cdi', 'storage'],
  values: {
    size: amount('20Gi', '1Gi'),
    image: matching(/^(blank|https?:\/\/[\w.~:/?#@!$&()*+,;=%[\]-]+)$/, `the address of an image, or ${blank}`, blank),
  },
  objects: ({ name, namespace, values }) => [
    {
      apiVersion: 'cdi.kubevirt.io/v1beta1',
      kind: 'DataVolume',
      metadata: { name, namespace },
      spec: {
        source: unquoted(
          `{{ if eq .Values.image "${blank}" }}{ blank: {} }{{ else }}{ http: { url: '${values.image}' } }{{ end }}`,
        ),
        storage: { storageClassName: 'replicated', resources: { requests: { storage: values.size } } },
      },
    },
  ],
  ready: [{ apiVersion: 'cdi.kubevirt.io/v1beta1', kind: 'DataVolume', field: 'status.phase', is: 'Succeeded' }],
  access: () => 'by a virtual machine: `service new vm … --set disk=NAME`',
});
