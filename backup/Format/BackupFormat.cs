using System.Security.Cryptography;
using System.Text.Json.Serialization;

namespace GitOpsKafka.Backup.Format;

/// <summary>The content of <c>format.json</c>, which is never encrypted. Immutable.</summary>
internal sealed record BackupFormat
{
    /// <summary>The newest version that this release reads, and the version that it writes.</summary>
    public const int CurrentVersion = 2;

    public required int Version { get; init; }

    /// <summary>A random value that distinguishes this backup from all others.</summary>
    public required string Id { get; init; }

    /// <summary>See <see cref="BackupSettings.Owner"/>.</summary>
    public required string Owner { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>The <see cref="EncryptionKey.Id"/> of the key. Null if the backup is not encrypted.</summary>
    public string? KeyId { get; init; }

    /// <summary>Detects damage in the other fields, which would otherwise look like a wrong key or owner.</summary>
    public string Checksum { get; init; } = "";

    /// <summary>Whether blocks may contain compressed batches, which a reader of format 1 would misread.</summary>
    [JsonIgnore]
    public bool AllowsBatches => Version >= 2;

    public static BackupFormat Create(string owner, EncryptionKey? key, DateTimeOffset now)
    {
        var format = new BackupFormat
        {
            Version = CurrentVersion,
            Id = RandomNumberGenerator.GetHexString(32, lowercase: true),
            Owner = owner,
            CreatedAt = DateTimeOffset.FromUnixTimeSeconds(now.ToUnixTimeSeconds()),
            KeyId = key?.Id,
        };
        return format.WithChecksum();
    }

    /// <param name="location">The root of the backup, for messages.</param>
    /// <exception cref="BackupException">The content is damaged, or a newer release wrote it.</exception>
    public static BackupFormat Parse(byte[] content, string location)
    {
        try
        {
            // The version is read first, because a newer format may have other fields.
            var version = JsonNode.Parse(content)?["version"]?.GetValue<int>() ?? 0;
            if (version > CurrentVersion)
            {
                throw new BackupException(
                    BackupReasons.BackupFormatUnsupported,
                    $"The backup in {location} has format {version}, but this release supports formats up to "
                        + $"{CurrentVersion}. Upgrade GitOpsKafka."
                );
            }

            var format = JsonSerializer.Deserialize<BackupFormat>(content, Documents.Json);
            if (format is null || format.Checksum != format.ComputeChecksum())
                throw Damage.Corrupt(location, ObjectKeys.Format, "its checksum does not match");
            return format;
        }
        catch (Exception exception)
            when (exception is JsonException or InvalidOperationException or FormatException or ArgumentException)
        {
            throw Damage.Corrupt(location, ObjectKeys.Format, "it is not a valid format file", exception);
        }
    }

    /// <summary>Returns the same backup in the current version, in which all older objects are still valid.</summary>
    public BackupFormat Upgrade() => (this with { Version = CurrentVersion }).WithChecksum();

    public BackupFormat WithOwner(string owner) => (this with { Owner = owner }).WithChecksum();

    /// <exception cref="BackupException">The key is not that of the backup.</exception>
    public void CheckKey(EncryptionKey? key, string location)
    {
        if (key?.Id == KeyId)
            return;

        string problem;
        if (key is null)
            problem = $"is encrypted with the key {KeyId}. Provide that key.";
        else if (KeyId is null)
            problem = "is not encrypted, but a key was provided. Remove the key, or begin a backup in a new location.";
        else
            problem = $"is encrypted with the key {KeyId}, but the provided key is {key.Id}. Provide the original key.";
        throw new BackupException(BackupReasons.EncryptionKeyInvalid, $"The backup in {location} {problem}");
    }

    /// <exception cref="BackupException">The backup has another owner.</exception>
    public void CheckOwner(string owner, string location)
    {
        if (owner != Owner)
        {
            throw new BackupException(
                BackupReasons.StorageNotOwned,
                $"The backup in {location} belongs to {Owner}, so {owner} cannot write to it. "
                    + "Choose a new prefix or folder. You can still restore from this one."
            );
        }
    }

    private BackupFormat WithChecksum() => this with { Checksum = ComputeChecksum() };

    private string ComputeChecksum() =>
        Hashes.Hex(Encoding.UTF8.GetBytes($"{Version}\n{Id}\n{Owner}\n{CreatedAt.ToUnixTimeSeconds()}\n{KeyId}"));
}
