namespace GitOpsKafka.Platform.Planning.Diffing;

/// <summary>The field manager that wrote a field. Immutable.</summary>
/// <param name="Manager">The name of the field manager, such as <c>kubectl-edit</c>.</param>
/// <param name="Operation"><c>Apply</c> for server-side apply, or <c>Update</c> for any other write.</param>
public sealed record FieldOwner(string Manager, string Operation)
{
    public override string ToString() => $"{Manager} ({Operation})";
}
