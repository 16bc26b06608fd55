namespace GitOpsKafka.Core.BackupProtocol;

/// <summary>What a restore does about a consumer group that has members, for which Kafka rejects its commit.</summary>
public enum ActiveGroups
{
    /// <summary>Waits until the consumers have stopped.</summary>
    Wait,

    /// <summary>Removes the members from the group, and commits before they rejoin.</summary>
    RemoveMembers,
}
