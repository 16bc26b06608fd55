namespace GitOpsKafka.Tests.EndToEnd.Chaos.Schedule;

/// <summary>The kinds of commits in a chaos run.</summary>
internal enum CommitKind
{
    ScaleOut,

    ScaleIn,

    /// <summary>Raises the Kafka version, or allows the finalization of an upgrade that was held.</summary>
    Upgrade,

    /// <summary>Changes a setting that needs a rolling restart.</summary>
    StaticConfiguration,

    DynamicConfiguration,

    /// <summary>Creates, changes or deletes a topic.</summary>
    Topic,

    /// <summary>Replaces the volume of the brokers.</summary>
    Volume,
    CaRotation,

    PasswordRotation,

    /// <summary>Reverts the latest commit, which may still be in progress.</summary>
    Revert,
}
