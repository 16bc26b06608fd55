namespace GitOpsKafka.Queries;

/// <summary>
/// A parameter of a query is invalid. The user sees the message, which names the parameter and the remedy.
/// </summary>
public sealed class InvalidQueryException(string message) : Exception(message);
