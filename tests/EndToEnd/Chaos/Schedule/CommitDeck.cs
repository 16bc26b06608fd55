using System.Diagnostics;
using GitOpsKafka.Tests.Support.Generated.Model.Chains;
using GitOpsKafka.Tests.Support.Generated.Model.Chains.Moves;
using GitOpsKafka.Tests.Support.Generated.Model.Comparison;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>
/// Plays one move of a <see cref="Chain"/> for each commit. It draws the kinds from a deck instead of by weight,
/// because a run has only about 20 commits. Not thread-safe.
/// </summary>
internal sealed class CommitDeck(DesiredPlatform initial, Random random)
{
    private readonly Deck<CommitKind> _kinds = new(Enum.GetValues<CommitKind>(), random);
    private Chain _chain = new Chain(ChainScope.Simulator, initial.Tree).Note("install").Commit();

    public DesiredPlatform Current => new(_chain.Draft);

    private Manifest Cluster => _chain.Draft.Find(DesiredPlatform.ClusterKey)!;

    public ScheduledCommit Next() => Draw(_ => true);

    /// <summary>Returns a commit that removes no broker, no volume and no topic.</summary>
    public ScheduledCommit NextWithoutRemoval() =>
        Draw(kind => kind is not (CommitKind.ScaleIn or CommitKind.Topic or CommitKind.Volume or CommitKind.Revert));

    public ScheduledCommit UpgradeAndFinalize() =>
        Commit(CommitKind.Upgrade, Upgrade(new Dice(random.Next()), holdsFinalization: false)!);

    public ScheduledCommit CreateTopic() => Commit(CommitKind.Topic, AddTopic(new Dice(random.Next()))!);

    private ScheduledCommit Draw(Predicate<CommitKind> isAllowed)
    {
        var seed = random.Next();
        var drawn = _kinds.Draw(kind => isAllowed(kind) && Play(kind, new Dice(seed)) is not null);
        return Commit(drawn, Play(drawn, new Dice(seed))!);
    }

    private ScheduledCommit Commit(CommitKind kind, Chain changed)
    {
        _chain = changed.Commit();
        return new ScheduledCommit(kind, _chain.Steps[^1].Description, Current);
    }

    /// <returns>Null if the platform has nothing that this kind of commit could change.</returns>
    private Chain? Play(CommitKind kind, Dice dice) =>
        kind switch
        {
            // The pool has one more broker.
            CommitKind.ScaleOut => ClusterMoves.Scale(_chain, dice, brokers: 3),
            CommitKind.ScaleIn => ClusterMoves.Scale(_chain, dice, brokers: 2),
            CommitKind.Upgrade => Upgrade(dice, holdsFinalization: dice.Chance(0.5)),
            CommitKind.StaticConfiguration => Raise(DesiredPlatform.StaticSetting),
            CommitKind.DynamicConfiguration => Raise(DesiredPlatform.DynamicSetting),
            CommitKind.Topic => ChangeTopic(dice),
            // Each replacement restarts every broker three times.
            CommitKind.Volume => Current.BrokerVolume == 0 ? ReplaceVolume() : null,
            CommitKind.CaRotation => Rotate(Cluster, DesiredPlatform.CaAnnotation, "cluster:"),
            CommitKind.PasswordRotation => Rotate(
                _chain.Draft.Find(DesiredPlatform.UserKey)!,
                DesiredPlatform.PasswordAnnotation,
                "rotation-"
            ),
            CommitKind.Revert => GitMoves.Revert(_chain, commits: 1),
            _ => throw new UnreachableException(),
        };

    /// <summary>Upgrades the cluster, or finalizes the upgrade that is held.</summary>
    private Chain? Upgrade(Dice dice, bool holdsFinalization)
    {
        if (Current.IsFinalizationHeld)
            return _chain
                .Change(Cluster.EditSpec(spec => spec.Remove("upgrade")), "finalize the upgrade")
                .ForbidRevert();
        if (!holdsFinalization)
            return ClusterMoves.Upgrade(_chain, dice);
        var held = Cluster.EditSpec(spec => spec["upgrade"] = new JsonObject { ["finalize"] = "Manual" });
        return ClusterMoves.Upgrade(_chain.Change(held, "hold the finalization"), dice);
    }

    private Chain Raise(string setting)
    {
        var value = Cluster.Json.Number("spec", "config", setting) + _chain.Commits.Count;
        return _chain.Change(Cluster.WithConfig(setting, value), $"raise {setting}");
    }

    private Chain? ChangeTopic(Dice dice) =>
        dice.Between(1, 4) switch
        {
            1 => TopicMoves.Remove(_chain, dice, spared: DesiredPlatform.LoadTopic),
            2 => TopicMoves.AddPartition(_chain, dice),
            3 => TopicMoves.SetRetention(_chain, dice),
            _ => null,
        }
        ?? AddTopic(dice)
        ?? TopicMoves.AddPartition(_chain, dice);

    /// <summary>The checks expect three replicas and a retention in every topic.</summary>
    private Chain? AddTopic(Dice dice) => TopicMoves.Add(_chain, dice, replicas: 3, hasRetention: true);

    private Chain ReplaceVolume()
    {
        var replaced = Cluster.EditSpec(spec =>
        {
            JsonNode?[] roles = [spec["brokers"], spec["brokerPools"]?[0]];
            foreach (var role in roles.OfType<JsonObject>())
                role["storage"]!["volumes"]![0]!["id"] = 1;
        });
        return _chain.Change(replaced, "replace the volume of the brokers");
    }

    /// <summary>Requests a rotation with a value that no earlier commit had.</summary>
    private Chain Rotate(Manifest target, string annotation, string prefix)
    {
        var value = $"{prefix}{_chain.Commits.Count}";
        var annotated = target.Edit(json => json["metadata"]!["annotations"] = new JsonObject { [annotation] = value });
        return _chain.Change(annotated, $"annotate {target.Key} with {annotation}={value}").ForbidRevert();
    }
}
