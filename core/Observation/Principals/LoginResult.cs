namespace GitOpsKafka.Core.Observation.Principals;

/// <summary>What a login reveals about the password of a user.</summary>
public enum LoginResult
{
    Accepted,

    /// <summary>Kafka has another password for the user.</summary>
    Rejected,

    /// <summary>No live broker has a password for the user.</summary>
    NoPassword,
}
