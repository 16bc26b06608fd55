namespace GitOpsKafka.Core.Observation.Principals;

/// <summary>
/// An ACL with a code of a vendor or of a newer Kafka version, which no manifest can specify. The numbers are the codes
/// of the Kafka protocol. Immutable.
/// </summary>
/// <param name="User">The name of the principal, as <see cref="KafkaPrincipal.NameOf"/> returns it.</param>
public sealed record UnknownAcl(string User, int ResourceType, string ResourceName, int PatternType, int Operation);
