using System.Diagnostics;

namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>
/// Generates a history in which every commit is valid, however many of the earlier commits have been applied. Not
/// thread-safe.
/// </summary>
internal sealed class CommitGenerator(DesiredPlatform initial, Random random)
{
    private const int MaxTopics = 4;

    private readonly Deck<CommitKind> _kinds = new(Enum.GetValues<CommitKind>(), random);

    /// <summary>The commits since the last irreversible one, each with the state before it.</summary>
    private readonly Stack<(string Subject, DesiredPlatform Before)> _reversible = new();

    /// <summary>Makes each value and each topic name unique.</summary>
    private int _number;

    public DesiredPlatform Current { get; private set; } = initial;

    public ScheduledCommit Next() => Next(_kinds.Draw(IsPossible));

    /// <summary>Returns a commit that removes no broker, no volume and no topic.</summary>
    public ScheduledCommit NextWithoutRemoval() =>
        Next(
            _kinds.Draw(kind =>
                kind is not (CommitKind.ScaleIn or CommitKind.Topic or CommitKind.Volume or CommitKind.Revert)
                && IsPossible(kind)
            )
        );

    public ScheduledCommit Next(CommitKind kind)
    {
        _number++;
        return kind switch
        {
            CommitKind.ScaleOut => Reversible(kind, "Scale out to 4 brokers", Current with { Brokers = 4 }),
            CommitKind.ScaleIn => Reversible(kind, "Scale in to 3 brokers", Current with { Brokers = 3 }),
            CommitKind.Upgrade => !Current.IsFinalizationHeld && random.Next(2) == 0
                ? UpgradeWithoutFinalization()
                : UpgradeAndFinalize(),
            CommitKind.StaticConfiguration => Reversible(
                kind,
                $"Change {DesiredPlatform.StaticSetting}",
                Current with
                {
                    StaticValue = Current.StaticValue + _number,
                }
            ),
            CommitKind.DynamicConfiguration => Reversible(
                kind,
                $"Change {DesiredPlatform.DynamicSetting}",
                Current with
                {
                    DynamicValue = Current.DynamicValue + _number,
                }
            ),
            CommitKind.Topic => ChangeTopic(),
            CommitKind.Volume => Reversible(
                kind,
                "Replace the volume of the brokers",
                Current with
                {
                    BrokerVolume = Current.BrokerVolume + 1,
                }
            ),
            CommitKind.CaRotation => Irreversible(
                kind,
                "Rotate the cluster CA",
                Current with
                {
                    CaRotations = Current.CaRotations + 1,
                }
            ),
            CommitKind.PasswordRotation => Irreversible(
                kind,
                $"Rotate the password of {DesiredPlatform.User}",
                Current with
                {
                    PasswordRotations = Current.PasswordRotations + 1,
                }
            ),
            CommitKind.Revert => Revert(),
            _ => throw new UnreachableException(),
        };
    }

    public ScheduledCommit UpgradeAndFinalize() =>
        Irreversible(
            CommitKind.Upgrade,
            Current.IsFinalizationHeld ? "Finalize the upgrade" : $"Upgrade to {DesiredPlatform.NewVersion}",
            Current with
            {
                Version = DesiredPlatform.NewVersion,
                IsFinalizationHeld = false,
            }
        );

    private ScheduledCommit UpgradeWithoutFinalization() =>
        Reversible(
            CommitKind.Upgrade,
            $"Upgrade to {DesiredPlatform.NewVersion} without finalization",
            Current with
            {
                Version = DesiredPlatform.NewVersion,
                IsFinalizationHeld = true,
            }
        );

    private bool IsPossible(CommitKind kind) =>
        kind switch
        {
            CommitKind.ScaleOut => Current is { HasDedicatedControllers: true, Brokers: 3 },
            CommitKind.ScaleIn => Current.Brokers > 3,
            CommitKind.Upgrade => Current.Version == DesiredPlatform.OldVersion || Current.IsFinalizationHeld,
            // Each replacement restarts every broker three times.
            CommitKind.Volume => Current.BrokerVolume == 0,
            CommitKind.Revert => _reversible.Count > 0,
            _ => true,
        };

    private ScheduledCommit ChangeTopic()
    {
        var topics = Current.Topics;
        if (topics.Count == 1 || (topics.Count < MaxTopics && random.Next(3) == 0))
        {
            var created = $"returns-{_number}";
            return Reversible(CommitKind.Topic, $"Create {created}", WithTopic(created, new DesiredTopic(2, 7)));
        }

        var (name, topic) = topics.ElementAt(random.Next(topics.Count));
        return random.Next(3) switch
        {
            0 when name != DesiredPlatform.LoadTopic => Reversible(
                CommitKind.Topic,
                $"Delete {name}",
                Current with
                {
                    Topics = topics.Remove(name),
                }
            ),
            1 => Irreversible(
                CommitKind.Topic,
                $"Add a partition to {name}",
                WithTopic(name, topic with { Partitions = topic.Partitions + 1 })
            ),
            _ => Reversible(
                CommitKind.Topic,
                $"Raise the retention of {name}",
                WithTopic(name, topic with { RetentionDays = topic.RetentionDays + 1 })
            ),
        };
    }

    private DesiredPlatform WithTopic(string name, DesiredTopic topic) =>
        Current with
        {
            Topics = Current.Topics.SetItem(name, topic),
        };

    private ScheduledCommit Revert()
    {
        var (subject, before) = _reversible.Pop();
        return Commit(CommitKind.Revert, $"Revert \"{subject}\"", before);
    }

    private ScheduledCommit Reversible(CommitKind kind, string subject, DesiredPlatform platform)
    {
        _reversible.Push((subject, Current));
        return Commit(kind, subject, platform);
    }

    private ScheduledCommit Irreversible(CommitKind kind, string subject, DesiredPlatform platform)
    {
        _reversible.Clear();
        return Commit(kind, subject, platform);
    }

    private ScheduledCommit Commit(CommitKind kind, string subject, DesiredPlatform platform)
    {
        Current = platform;
        return new ScheduledCommit(kind, subject, platform);
    }
}
