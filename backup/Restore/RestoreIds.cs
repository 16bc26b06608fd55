using System.Text.RegularExpressions;

namespace GitOpsKafka.Backup.Restore;

/// <summary>Checks and derives the ids of restores. Pure.</summary>
internal static partial class RestoreIds
{
    /// <exception cref="BackupException">The id cannot be the name of a folder in the store.</exception>
    public static void Check(string id)
    {
        if (ValidId().IsMatch(id))
            return;
        throw RestoreErrors.Invalid(
            $"The restore ID \"{id}\" is invalid. Use up to 200 ASCII letters, digits, dots, underscores and hyphens, "
                + "and start with a letter or a digit."
        );
    }

    /// <summary>Derives an id, so that the same command resumes the same restore.</summary>
    public static string Derive(RestoreSettings settings, string clusterId) =>
        $"cli-{Hash($"{clusterId}\n{Fingerprint(settings)}")}";

    /// <summary>
    /// Identifies the settings that determine what is written, which must not change while a restore is unfinished.
    /// The text that is hashed must stay the same in later releases.
    /// </summary>
    public static string Fingerprint(RestoreSettings settings)
    {
        string[] fields =
        [
            $"{settings.Point.Time?.UtcTicks}/{settings.Point.Checkpoint}/{settings.Point.Commit}",
            string.Join(',', settings.Topics.Include),
            string.Join(',', settings.Topics.Exclude),
            string.Join(',', settings.Rename.Select(rename => $"{rename.From}={rename.To}")),
            string.Join(',', settings.Groups.Include),
            string.Join(',', settings.Groups.Exclude),
            $"{settings.Acls}/{settings.Quotas}/{settings.Schemas}",
        ];
        return Hash(string.Join('\n', fields));
    }

    private static string Hash(string text) => TextHash.Of(text)[..16];

    [GeneratedRegex(@"^[a-zA-Z0-9][a-zA-Z0-9._-]{0,199}\z")]
    private static partial Regex ValidId();
}
