namespace GitOpsKafka.Backup.Restore.Schemas;

/// <summary>A version of a subject in a schema registry. Immutable.</summary>
/// <param name="Hash">Identifies the type, the text and the references of the schema.</param>
internal sealed record RegisteredSchema(string Subject, long Version, long Id, string Hash)
{
    /// <summary>
    /// Confluent's registry numbers the schemas of each context separately. A subject outside the default context has
    /// the form <c>:.CONTEXT:SUBJECT</c>.
    /// </summary>
    public (string Context, long Id) QualifiedId =>
        (Subject.StartsWith(":.", StringComparison.Ordinal) ? Subject.Split(':')[1] : ".", Id);
}
