/** The virtual CD drive of a simulated BMC. Like a real one, it keeps no copy and reads the image in ranges. */
export class VirtualDrive {
  image: string | undefined;
  /** A one-time boot override selects this drive. */
  isNextBoot = false;

  /** Returns false if the image cannot be reached. */
  async insert(url: string): Promise<boolean> {
    const response = await fetch(url, { method: 'HEAD' }).catch(() => undefined);
    if (response?.ok) this.image = url;
    return response?.ok === true;
  }

  /** Uses up the boot override. Returns whether the firmware could read the image's volume descriptor. */
  async boot(): Promise<boolean> {
    const { image, isNextBoot } = this;
    this.isNextBoot = false;
    if (!isNextBoot || image === undefined) return false;
    const response = await fetch(image, { headers: { range: 'bytes=32769-32773' } }).catch(() => undefined);
    return response?.status === 206 && (await response.text().catch(() => '')) === 'CD001';
  }
}
