namespace GitOpsKafka.Core.Kinds.Schemas;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class SchemaExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of Schema.</summary>
        public static ResourceType Schemas => SchemaKind.Instance.Type;
    }
}
