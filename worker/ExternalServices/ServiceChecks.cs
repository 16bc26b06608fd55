namespace GitOpsKafka.Worker.ExternalServices;

/// <summary>Checks the connection of an external registry or Connect cluster.</summary>
internal static class ServiceChecks
{
    /// <summary>Sends requests to the server of a resource, and returns their result.</summary>
    public static async Task<Health> ProbeAsync(KubeObject live, Func<ResourceKey, Task> request)
    {
        try
        {
            await request(ResourceKinds.ResourceOf(live.Key));
            return new Health.Ready(ExternalReasons.Connected, "the server responds and accepts the credentials");
        }
        catch (ServerApiException failure)
        {
            return new Health.Stalled(failure.Reason ?? ServiceReasons.UnexpectedResponse, failure.Message);
        }
    }
}
