const sidecar = (name: string) => `registry.k8s.io/sig-storage/csi-${name}`;

/** The images of KubeVirt's CSI driver. The driver has no releases, so only `platform pin` fixes its version. */
export const csiImages = {
  driver: 'quay.io/kubevirt/kubevirt-csi-driver:latest',
  provisioner: sidecar('provisioner:v5.2.0'),
  attacher: sidecar('attacher:v4.10.0'),
  resizer: sidecar('resizer:v1.13.2'),
  registrar: sidecar('node-driver-registrar:v2.15.0'),
};
