namespace GitOpsKafka.Core.Kinds.Clusters.Topology;

/// <summary>Reads the JSON records that the worker keeps in annotations. Pure.</summary>
public static class AnnotationJson
{
    /// <returns>Null if the annotation is absent, or if a manual edit has damaged it.</returns>
    public static T? TryRead<T>(string? json)
        where T : class
    {
        try
        {
            return string.IsNullOrEmpty(json) ? null : JsonSerializer.Deserialize<T>(json, ResourceJson.Options);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
