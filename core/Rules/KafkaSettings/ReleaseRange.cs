namespace GitOpsKafka.Core.Rules.KafkaSettings;

/// <summary>
/// The Kafka releases in which a check applies. A range without an end includes releases that are newer than every
/// catalog. Immutable.
/// </summary>
/// <param name="First">The first release, inclusive; null for no lower limit.</param>
/// <param name="End">The first release in which the check no longer applies; null for no upper limit.</param>
internal readonly record struct ReleaseRange(Version? First, Version? End)
{
    public static ReleaseRange From(int major, int minor) => new(new Version(major, minor), null);

    public static ReleaseRange Before(int major, int minor) => new(null, new Version(major, minor));

    public static ReleaseRange Only(int major, int minor) =>
        new(new Version(major, minor), new Version(major, minor + 1));

    public bool Contains(Version release) => (First is null || release >= First) && (End is null || release < End);
}
