namespace GitOpsKafka.Core.Kinds.Users.Logins;

/// <summary>
/// Numbers the passwords of a user, so that a restored Secret can be recognized as older than Kafka (decision 0021).
/// Kafka keeps the revision in the lowest byte of the SCRAM iteration count. An even count, as people choose it, is
/// revision 0. The odd values are the revisions 1 to 128, which then repeat. Pure.
/// </summary>
public static class PasswordRevisions
{
    private const int MaxRevision = 128;
    private const int Period = 2 * MaxRevision;
    private const int MaxIterations = 16_384;

    /// <param name="iterations">Null if there is no password.</param>
    public static int FromIterations(int? iterations) =>
        iterations is { } count && int.IsOddInteger(count) ? ((count % Period) + 1) / 2 : 0;

    /// <summary>Returns the next count that has the revision, or the previous one if Kafka would reject that.</summary>
    /// <param name="declared">The desired count; null for the default.</param>
    public static int ToIterations(int? declared, int revision)
    {
        var count = declared ?? UserAuthentication.DefaultIterations;
        if (revision == 0)
            return count;
        count += ((2 * revision) - 1 - (count % Period) + Period) % Period;
        return count > MaxIterations ? count - Period : count;
    }

    /// <summary>Returns the revision that a Secret records, or 0 if it has no valid one.</summary>
    public static int Read(KubeObject? secret) =>
        int.TryParse(secret?.Annotation(MetadataKeys.PasswordRevision), CultureInfo.InvariantCulture, out var revision)
        && revision is > 0 and <= MaxRevision
            ? revision
            : 0;

    /// <summary>A password without a recorded revision was set with the declared count, which may be odd.</summary>
    public static int OrDeclared(int recorded, UserAuthentication? authentication) =>
        recorded > 0 ? recorded : FromIterations(authentication?.Iterations);

    public static int Next(int revision) => (revision % MaxRevision) + 1;

    /// <summary>Compares like serial numbers: a revision is newer if it is at most half a cycle ahead.</summary>
    public static bool IsNewer(int revision, int other) =>
        revision > 0 && (other == 0 || ((revision - other + MaxRevision) % MaxRevision) is > 0 and <= MaxRevision / 2);

    public static int Newest(int first, int second) => IsNewer(first, second) ? first : second;
}
