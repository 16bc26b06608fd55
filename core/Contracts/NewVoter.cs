namespace GitOpsKafka.Core.Contracts;

/// <summary>A controller that is to be added to the quorum as a voter. Immutable. Source: KIP-853.</summary>
/// <param name="Directory">The directory id that the quorum reports for the controller while it is an observer.</param>
/// <param name="Endpoints">All controller listeners of the node. The other voters connect to them.</param>
public sealed record NewVoter(int Id, DirectoryId Directory, ImmutableArray<VoterEndpoint> Endpoints);

/// <summary>One controller listener of a voter. Immutable.</summary>
/// <param name="Listener">The listener name, such as <c>CONTROLLER</c>.</param>
public sealed record VoterEndpoint(string Listener, string Host, int Port);
