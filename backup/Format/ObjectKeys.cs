using System.Security.Cryptography;

namespace GitOpsKafka.Backup.Format;

/// <summary>The names of the objects in a backup. Numbers have 12 digits, so that keys sort by them.</summary>
internal static class ObjectKeys
{
    public const string Format = "format.json";
    public const string Checkpoints = "checkpoints/";
    public const string Packs = "packs/";
    public const string Catalogs = "catalog/";
    public const string Horizons = "retention/";
    public const string Period = "period";
    public const string Pins = "pins/";
    public const string Restores = "restores/";

    private const int Digits = 12;

    public static string Checkpoint(long sequence) => $"{Checkpoints}{sequence:D12}";

    /// <summary>Returns the prefix of the packs that are written for a checkpoint.</summary>
    public static string PacksOf(long sequence) => $"{Packs}{sequence:D12}-";

    /// <summary>Returns a new, unique key, so that a repeated round never collides with its first attempt.</summary>
    public static string NewPack(long sequence) =>
        $"{PacksOf(sequence)}{RandomNumberGenerator.GetHexString(24, lowercase: true)}";

    public static string Catalog(long first, long last) => $"{Catalogs}{first:D12}-{last:D12}";

    public static string Horizon(long firstCheckpoint) => $"{Horizons}{firstCheckpoint:D12}";

    /// <summary>Returns the key of a document that belongs to a restore.</summary>
    public static string Restore(string restoreId, string name) => $"{Restores}{restoreId}/{name}";

    /// <summary>Returns the number of a checkpoint or a horizon, or null if the key is not one of the format.</summary>
    public static long? NumberOf(string key) => ParseNumber(NameOf(key));

    /// <summary>Returns the checkpoint that a pack was written for, or null if the key is not that of a pack.</summary>
    public static long? SequenceOfPack(string key) =>
        NameOf(key).Split('-') is [var sequence, { Length: 24 } id] && id.All(char.IsAsciiHexDigitLower)
            ? ParseNumber(sequence)
            : null;

    /// <summary>Returns the checkpoints that a catalog folds, or null if the key is not that of a catalog.</summary>
    public static (long First, long Last)? RangeOfCatalog(string key) =>
        NameOf(key).Split('-') is [var from, var to]
        && ParseNumber(from) is { } first
        && ParseNumber(to) is { } last
        && first <= last
            ? (first, last)
            : null;

    private static string NameOf(string key) => key[(key.IndexOf('/', StringComparison.Ordinal) + 1)..];

    private static long? ParseNumber(string text) =>
        text.Length == Digits && long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : null;
}
