namespace GitOpsKafka.Core.CrdSchemas;

/// <summary>
/// The ids of schema violations. They are stable, because they appear in events and in webhook responses.
/// </summary>
public static class SchemaRules
{
    public const string UnknownField = "SCHEMA-01";

    public const string WrongType = "SCHEMA-02";

    public const string Required = "SCHEMA-03";

    public const string NotAllowed = "SCHEMA-04";

    public const string OutOfRange = "SCHEMA-05";

    public const string Pattern = "SCHEMA-06";

    public const string Length = "SCHEMA-07";

    public const string Quantity = "SCHEMA-08";

    public const string DuplicateItem = "SCHEMA-09";

    public const string ForbiddenField = "SCHEMA-10";

    /// <summary>Two documents of a revision define the same resource.</summary>
    public const string DuplicateResource = "SCHEMA-11";

    /// <summary>
    /// A manifest does not fit into an event. The revision only warns, because the planner blocks just that change.
    /// </summary>
    public const string ManifestTooLarge = "SCHEMA-12";
}
