namespace GitOpsKafka.Core.Kinds.Connect;

/// <summary>Adds the members of this module to the generic types.</summary>
public static class ConnectExtensions
{
    extension(ResourceKinds)
    {
        /// <summary>The resource type of KafkaConnect.</summary>
        public static ResourceType Connects => ConnectKind.Instance.Type;
    }
}
