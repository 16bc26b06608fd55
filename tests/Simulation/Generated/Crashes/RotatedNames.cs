using System.Text.RegularExpressions;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Simulation.Generated.Crashes;

/// <summary>
/// A rotated certificate gets a principal whose suffix is a hash, which differs in every run. This class replaces each
/// suffix with its position among them.
/// </summary>
internal static partial class RotatedNames
{
    public static RunOutcome Number(RunOutcome outcome, IEnumerable<PlatformWrite> writes)
    {
        var names = writes.Select(write => write.Target).Where(name => Suffix().IsMatch(name)).Distinct().ToList();
        if (names.Count == 0)
            return outcome;
        return outcome with
        {
            Snapshot = new PlatformSnapshot(
                outcome.Snapshot.Objects.ToImmutableSortedDictionary(
                    entry => Rename(entry.Key),
                    entry => entry.Value,
                    StringComparer.Ordinal
                )
            ),
            Counts = outcome.Counts.ToImmutableDictionary(
                count => count.Key with { Name = Rename(count.Key.Name) },
                count => count.Value
            ),
        };

        string Rename(string name) => Suffix().Replace(name, $"_{names.IndexOf(name)}");
    }

    /// <summary>Returns a name for the target of a request to Kafka that is the same in every run.</summary>
    public static string Generalize(string target) => AnySuffix().Replace(target, "_rotated");

    [GeneratedRegex("_[0-9a-f]{8}$")]
    private static partial Regex AnySuffix();

    [GeneratedRegex("(?<=/principal/.*)_[0-9a-f]{8}$")]
    private static partial Regex Suffix();
}
