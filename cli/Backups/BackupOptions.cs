using System.CommandLine;
using GitOpsKafka.Backup;
using GitOpsKafka.Backup.Format;
using GitOpsKafka.Backup.Restore.Journal;
using GitOpsKafka.Backup.Storage;
using GitOpsKafka.Core.BackupProtocol;

namespace GitOpsKafka.Cli.Backups;

/// <summary>The flags that locate a backup and give access to it.</summary>
internal sealed class BackupOptions(Command command, CliServices services)
{
    private const string S3Scheme = "s3://";

    private readonly Option<string?> _from = command.AddText(
        "--from",
        "The location of the backup: s3://BUCKET/PREFIX, or a folder. Required, but 'backup create' uses --to instead.",
        "LOCATION"
    );
    private readonly Option<string?> _endpoint = command.AddText(
        "--endpoint",
        "The URL of an S3-compatible server. Defaults to Amazon S3.",
        "URL"
    );
    private readonly Option<string?> _region = command.AddText(
        "--region",
        "The region of the bucket. Defaults to us-east-1 with --endpoint, or else to that of your AWS configuration.",
        "REGION"
    );
    private readonly Option<bool> _virtualHosted = command.AddFlag(
        "--virtual-hosted-style",
        "Put the bucket in the host name of --endpoint instead of the path."
    );
    private readonly Option<string?> _caFile = command.AddText(
        "--endpoint-ca-file",
        "Path to the PEM file with the CA certificates that verify the S3 server.",
        "FILE"
    );
    private readonly Option<string?> _accessKeyId = command.AddText(
        "--access-key-id-file",
        "Path to a file with the S3 access key ID. Defaults to the credentials of the AWS SDK, such as "
            + "$AWS_ACCESS_KEY_ID or $AWS_PROFILE.",
        "FILE"
    );
    private readonly Option<string?> _secretAccessKey = command.AddText(
        "--secret-access-key-file",
        "Path to a file with the S3 secret access key.",
        "FILE"
    );
    private readonly Option<string?> _serverSideEncryption = command
        .AddText(
            "--server-side-encryption",
            "The encryption that each write requests from the S3 server. Defaults to that of the bucket.",
            "AES256|aws:kms|aws:kms:dsse"
        )
        .AcceptOnlyFromAmong("AES256", "aws:kms", "aws:kms:dsse");
    private readonly Option<string?> _kmsKeyId = command.AddText(
        "--kms-key-id",
        "The ID, ARN or alias of the KMS key with which the S3 server encrypts new objects. Implies aws:kms.",
        "KEY"
    );
    private readonly Option<string?> _encryptionKey = command.AddText(
        "--encryption-key-file",
        "Path to the file with the key of an encrypted backup.",
        "FILE"
    );

    private Option[] S3Options =>
        [_endpoint, _region, _virtualHosted, _caFile, _accessKeyId, _secretAccessKey, _serverSideEncryption, _kmsKeyId];

    /// <summary>Adds the flag of the commands that call <see cref="OpenForRestoreAsync"/>.</summary>
    public static Option<string?> AddJournal(Command command) =>
        command.AddText(
            "--journal",
            "Keep the journal of the restore in this folder or s3://BUCKET/PREFIX, and write nothing to the backup. "
                + "A bucket uses the same S3 flags as the backup.",
            "LOCATION"
        );

    /// <exception cref="CommandException">The flags are invalid.</exception>
    /// <exception cref="BackupException">The location has no backup that this release and key can read.</exception>
    public Task<OpenBackup> OpenAsync(CancellationToken cancellationToken) =>
        OpenStoresAsync(_from, journalLocation: null, (store, _, key) =>
            BackupRepository.OpenAsync(store, key, cancellationToken)
        );

    /// <summary>Opens the backup together with the journals of its restores.</summary>
    /// <inheritdoc cref="OpenAsync"/>
    public Task<OpenBackup> OpenForRestoreAsync(string? journalLocation, CancellationToken cancellationToken) =>
        OpenStoresAsync(_from, journalLocation, (store, journal, key) =>
            RestoreStore.OpenAsync(store, journal, key, cancellationToken)
        );

    /// <summary>Opens the backup of an owner for writing, and creates it if the location has none.</summary>
    /// <inheritdoc cref="OpenAsync"/>
    public Task<OpenBackup> OpenOrCreateAsync(Option<string?> to, string owner, CancellationToken cancellationToken)
    {
        if (_from.Value is not null)
            throw new CommandException("--from names a backup to read; pass the location to write to in --to");
        return OpenStoresAsync(to, journalLocation: null, (store, _, key) =>
            BackupRepository.OpenOrCreateAsync(store, owner, key, services.Time, cancellationToken)
        );
    }

    /// <param name="open">Takes the store of the backup, that of the journals, and the encryption key.</param>
    private async Task<OpenBackup> OpenStoresAsync(
        Option<string?> flag,
        string? journalLocation,
        Func<IObjectStore, IObjectStore?, EncryptionKey?, Task<BackupRepository>> open
    )
    {
        var location = ReadLocation(flag, journalLocation);
        var key = EncryptionKey.Load(ReadPath(_encryptionKey));
        var store = ObjectStores.Open(location, services.Time);
        IObjectStore? journal = null;
        try
        {
            if (journalLocation is not null)
                journal = ObjectStores.Open(ReadJournal(journalLocation), services.Time);
            return new OpenBackup(await open(store, journal, key), store, journal);
        }
        catch
        {
            store.Dispose();
            journal?.Dispose();
            throw;
        }
    }

    // The message omits the value, because a user may have passed the secret itself instead of its file.
    private string? ReadPath(Option<string?> option)
    {
        if (option.Value is not { } value)
            return null;
        var path = services.FullPath(value);
        return File.Exists(path)
            ? path
            : throw new CommandException($"{option.Name}: no such file; pass the path of a file");
    }

    private StorageLocation ReadLocation(Option<string?> flag, string? journalLocation)
    {
        if (flag.Value is not { Length: > 0 } location)
            throw new CommandException(
                $"no backup is specified; pass {flag.Name} s3://BUCKET/PREFIX or {flag.Name} FOLDER"
            );
        if (location.StartsWith(S3Scheme, StringComparison.OrdinalIgnoreCase))
            return new StorageLocation { S3 = ReadS3(flag.Name, location[S3Scheme.Length..]) };
        if (location.Contains("://", StringComparison.Ordinal))
            throw new CommandException(
                $"{flag.Name}: expected s3://BUCKET/PREFIX or a folder; pass a server's URL in --endpoint"
            );
        var hasJournalBucket = journalLocation?.StartsWith(S3Scheme, StringComparison.OrdinalIgnoreCase) == true;
        if (!hasJournalBucket && Array.Find(S3Options, option => option.IsSet) is { } unused)
            throw new CommandException($"{unused.Name} needs a bucket; pass {flag.Name} s3://BUCKET/PREFIX");

        var folder = services.FullPath(location);
        return Directory.Exists(folder)
            ? new StorageLocation { Path = folder }
            : throw new CommandException($"{flag.Name} {folder}: no such folder");
    }

    private StorageLocation ReadJournal(string location)
    {
        if (location.StartsWith(S3Scheme, StringComparison.OrdinalIgnoreCase))
            return new StorageLocation { S3 = ReadS3("--journal", location[S3Scheme.Length..]) };
        if (location.Length == 0 || location.Contains("://", StringComparison.Ordinal))
            throw new CommandException("--journal: expected s3://BUCKET/PREFIX or a folder");

        // A mistyped folder must not look like the journal of a restore that has not started.
        var folder = services.FullPath(location);
        return Directory.Exists(folder)
            ? new StorageLocation { Path = folder }
            : throw new CommandException($"--journal {folder}: no such folder; create it first");
    }

    private S3Location ReadS3(string flag, string bucketAndPrefix)
    {
        var parts = bucketAndPrefix.Split('/', 2);
        var hasCredentials = parts[0].Contains(':', StringComparison.Ordinal);
        if (parts[0].Length == 0 || hasCredentials || parts[0].Contains('@', StringComparison.Ordinal))
            throw new CommandException($"{flag}: expected s3://BUCKET/PREFIX, without a server or credentials");
        if (_serverSideEncryption.Value == "AES256" && _kmsKeyId.Value is not null)
            throw new CommandException(
                "--kms-key-id cannot be used with AES256; pass --server-side-encryption aws:kms"
            );
        return new S3Location
        {
            Bucket = parts[0],
            Prefix = parts.ElementAtOrDefault(1) ?? "",
            Endpoint = _endpoint.Value,
            Region = _region.Value,
            ForcePathStyle = _virtualHosted.Value ? false : null,
            ServerSideEncryption = _serverSideEncryption.Value,
            KmsKeyId = _kmsKeyId.Value,
            CaFile = ReadPath(_caFile),
            AccessKeyIdFile = ReadPath(_accessKeyId),
            SecretAccessKeyFile = ReadPath(_secretAccessKey),
        };
    }
}
