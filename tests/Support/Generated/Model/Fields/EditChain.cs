using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>
/// A history in which each commit edits several random fields of one resource and keeps the earlier edits. Every
/// subject of every baseline has such chains, so a new kind needs only a baseline. Immutable.
/// </summary>
internal sealed record EditChain(Baseline Baseline, ResourceKey Subject, int Seed)
{
    private const int ChainsPerSubject = 2;
    private const int Commits = 5;
    private const int MaxEditsPerCommit = 3;

    public static IEnumerable<EditChain> All =>
        Baselines
            .All.SelectMany(baseline =>
                baseline.Subjects.SelectMany(subject => Enumerable.Repeat((baseline, subject), ChainsPerSubject))
            )
            .Select((start, index) => new EditChain(start.baseline, start.subject, index + 1));

    public string Name => $"{Subject.Kind}/{Baseline.Name}/{Seed}";

    public GeneratedHistory Build()
    {
        // Consecutive seeds give related first numbers, so the seed is scrambled.
        var random = new Random(unchecked(Seed * Seed * 7919) ^ Seed);
        var manifests = Baseline.Manifests;
        List<HistoryStep> steps = [new($"Install {Baseline.Name}", manifests.ToFiles())];
        for (var commit = 0; commit < Commits; commit++)
        {
            var (edited, edits) = Edit(manifests, random);
            if (edits.Count == 0 || EditValidator.Check(manifests, edited).Outcome != EditOutcome.Accepted)
                continue;
            manifests = edited;
            steps.Add(new HistoryStep(string.Join("; ", edits), manifests.ToFiles()));
        }

        return new GeneratedHistory(Name, Prerequisites.For(steps), [.. steps]);
    }

    private (ManifestSet Manifests, List<string> Edits) Edit(ManifestSet manifests, Random random)
    {
        List<string> edits = [];
        for (var remaining = random.Next(1, MaxEditsPerCommit + 1); remaining > 0; remaining--)
        {
            if (FieldEditor.Propose(manifests, Subject, random) is not { Edit: var edit } proposed)
                continue;
            manifests = proposed.Manifests;
            edits.Add($"{edit.Path}: {edit.Before ?? "absent"} -> {edit.After ?? "absent"}");
        }

        return (manifests, edits);
    }
}
