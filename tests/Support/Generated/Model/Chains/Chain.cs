using GitOpsKafka.Tests.Support.Generated.Model.Fields;

namespace GitOpsKafka.Tests.Support.Generated.Model.Chains;

/// <summary>
/// A history under construction. Moves change <see cref="Draft"/> and cause incidents until the next commit. Immutable.
/// </summary>
internal sealed record Chain(ChainScope Scope, WorkTree Draft)
{
    public ImmutableList<HistoryStep> Steps { get; private init; } = [];

    /// <summary>The manifests of each step, without its <see cref="Typo"/>.</summary>
    public ImmutableList<WorkTree> Commits { get; private init; } = [];

    /// <summary>
    /// The second halves of moves, such as the repair of an invalid commit, in the order of their moves.
    /// </summary>
    public ImmutableList<FollowUp> FollowUps { get; private init; } = [];

    /// <summary>The ID of the manifest that the latest move was about.</summary>
    public string? Focus { get; private init; }

    /// <summary>A mistake that every commit contains until a follow-up removes it.</summary>
    public Typo? Typo { get; init; }

    private ImmutableList<string> Notes { get; init; } = [];

    private ImmutableArray<Incident> Incidents { get; init; } = [];

    /// <summary>The index of the oldest commit to which a revert may return.</summary>
    private int RevertLimit { get; init; }

    /// <summary>The number of commits that a revert may undo.</summary>
    public int RevertibleCommits => Math.Max(0, Commits.Count - 1 - RevertLimit);

    /// <summary>The resources that an earlier commit had and the last commit lacks. They may still exist.</summary>
    public IEnumerable<Manifest> Predecessors =>
        Commits
            .TakeLast(3)
            .SelectMany(commit => commit.Manifests)
            .Where(manifest => Commits[^1].Find(manifest.Key) is null)
            .DistinctBy(manifest => manifest.Key);

    /// <summary>
    /// Picks a manifest, preferably the previous target or a relative, because faults hide in combinations.
    /// </summary>
    public Manifest? Pick(Dice dice, Func<Manifest, bool> filter)
    {
        var candidates = Draft.Manifests.FindAll(manifest => filter(manifest));
        var focus = Draft.Find(Focus);
        var preferred = dice.Random.NextDouble() switch
        {
            < 0.35 => candidates.FindAll(manifest => manifest.Id == Focus),
            < 0.7 => candidates.FindAll(manifest => AreRelated(manifest, focus)),
            _ => [],
        };
        return dice.Pick(preferred.IsEmpty ? candidates : preferred, manifest => manifest.Id);
    }

    /// <summary>Returns the newest committed manifest of a resource, or null if no commit has had it.</summary>
    public Manifest? FindLastCommitted(ResourceKey key) =>
        Commits.Select(commit => commit.Find(key)).LastOrDefault(manifest => manifest is not null);

    /// <summary>Adds a line to the description of the next commit.</summary>
    public Chain Note(string note, Manifest? target = null) =>
        this with
        {
            Notes = Notes.Add(note),
            Focus = target?.Id ?? Focus,
        };

    public Chain Change(WorkTree draft, string note, Manifest? target = null) =>
        Note(note, target) with
        {
            Draft = draft,
        };

    /// <summary>Adds a manifest to the draft, or replaces the manifest that has its ID.</summary>
    public Chain Change(Manifest edited, string note) => Change(Draft.With(edited), note, edited);

    /// <summary>Keeps later reverts from undoing the draft, because Kafka or Kubernetes could not follow.</summary>
    public Chain ForbidRevert() => this with { RevertLimit = Commits.Count };

    public Chain Cause(Incident incident, string note, Manifest? target = null) =>
        Note(note, target) with
        {
            Incidents = Incidents.Add(incident),
        };

    /// <summary>Schedules the rest of a move. The commits in between belong to other moves.</summary>
    /// <param name="commits">The number of commits that precede the follow-up, at least 1.</param>
    /// <param name="topic">What stays open until then. See <see cref="IsOpen"/>.</param>
    public Chain Later(int commits, string topic, Func<Chain, Chain> followUp) =>
        this with
        {
            FollowUps = FollowUps.Add(new FollowUp(Steps.Count + commits, topic, followUp)),
        };

    public bool IsOpen(string topic) => FollowUps.Exists(followUp => followUp.Topic == topic);

    /// <summary>Applies a follow-up, unless other moves have since made its result invalid.</summary>
    public Chain Finish(FollowUp followUp)
    {
        var rest = this with { FollowUps = FollowUps.Remove(followUp) };
        var finished = followUp.Apply(rest);
        return finished.Validate() == EditOutcome.Invalid ? rest : finished;
    }

    /// <summary>Returns how the product will receive the draft if the last commit is live.</summary>
    public EditOutcome Validate() =>
        Draft == Commits[^1] ? EditOutcome.Accepted
        : Draft.Manifests.IsEmpty || !Draft.HasUniqueKeys() ? EditOutcome.Invalid
        : EditValidator.Check(Commits[^1].ToSet(), Draft.ToSet()).Outcome;

    /// <summary>Ends the current step, unless it is empty.</summary>
    public Chain Commit()
    {
        if (Notes.IsEmpty)
            return this;
        var files = Typo?.ApplyTo(Draft) ?? Draft.ToFiles();
        var step = new HistoryStep(string.Join("; ", Notes), files) { Incidents = Incidents };
        return this with { Steps = Steps.Add(step), Commits = Commits.Add(Draft), Notes = [], Incidents = [] };
    }

    private static bool AreRelated(Manifest manifest, Manifest? other) =>
        other is not null && (manifest.Parent == other.Key || other.Parent == manifest.Key);
}
