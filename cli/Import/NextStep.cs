namespace GitOpsKafka.Cli.Import;

/// <summary>An instruction for the user. Immutable. The property names are a stable interface.</summary>
/// <param name="Text">One or more complete sentences.</param>
/// <param name="Command">A shell command for the step, if there is one. It never contains a secret.</param>
internal sealed record NextStep(string Text, string? Command = null);
