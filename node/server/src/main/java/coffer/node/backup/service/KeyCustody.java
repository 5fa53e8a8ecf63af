package coffer.node.backup.service;

/** Whether the root key outlives its machine, without which a backup is worthless. */
public enum KeyCustody {
  /** The backup has the key under a passphrase, or under an external key. */
  IN_BACKUP,
  /** The operator has a copy. */
  EXPORTED,
  /** It is a generated key or a key file. */
  ON_MACHINE,
  /** The sealed key stays out of backups, where its passphrase could be guessed. */
  WEAK_PASSPHRASE,
  /** The seal may work on this machine only, as a TPM does. */
  MACHINE_SEAL,
  /** The external key no longer opens the sealed key. */
  LOST_SEAL;

  public boolean isSaved() {
    return this == IN_BACKUP || this == EXPORTED;
  }
}
