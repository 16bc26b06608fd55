using System.Diagnostics;

namespace GitOpsKafka.Adapters.Kafka.Protocol;

/// <summary>A SASL mechanism, user name and password. <see cref="ToString"/> omits the password. Immutable.</summary>
internal sealed class SaslCredentials(SaslMechanism mechanism, string user, string password)
{
    public SaslMechanism Mechanism => mechanism;

    public string User => user;

    /// <summary>Returns the password. Never put it in a log, an event or an exception.</summary>
    public string RevealPassword() => password;

    /// <summary>The name of the mechanism in the Kafka protocol.</summary>
    public string MechanismName =>
        mechanism switch
        {
            SaslMechanism.Plain => "PLAIN",
            SaslMechanism.ScramSha256 => "SCRAM-SHA-256",
            SaslMechanism.ScramSha512 => "SCRAM-SHA-512",
            _ => throw new UnreachableException(),
        };

    public override string ToString() => $"{user} ({MechanismName})";
}
