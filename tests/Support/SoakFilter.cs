using Xunit.Abstractions;
using Xunit.Sdk;

namespace GitOpsKafka.Tests.Support;

/// <summary>
/// Hides the tests of the category Soak unless the environment requests them. They take hours, and an IDE applies no
/// filter when it runs all tests. Directory.Build.targets registers this framework in each test project.
/// </summary>
public sealed class SoakFilter(IMessageSink messages) : XunitTestFramework(messages)
{
    private static readonly string[] Variables = ["GITOPSKAFKA_SOAK", "GITOPSKAFKA_SOAK_TESTS"];

    protected override ITestFrameworkDiscoverer CreateDiscoverer(IAssemblyInfo assemblyInfo) =>
        Variables.Any(name => Environment.GetEnvironmentVariable(name) == "1")
            ? base.CreateDiscoverer(assemblyInfo)
            : new Discoverer(assemblyInfo, SourceInformationProvider, DiagnosticMessageSink);

    private sealed class Discoverer(IAssemblyInfo assembly, ISourceInformationProvider sources, IMessageSink messages)
        : XunitTestFrameworkDiscoverer(assembly, sources, messages)
    {
        /// <returns>Whether the discovery continues.</returns>
        protected override bool FindTestsForMethod(
            ITestMethod testMethod,
            bool includeSourceInformation,
            IMessageBus messageBus,
            ITestFrameworkDiscoveryOptions discoveryOptions
        ) =>
            IsSoak(testMethod)
            || base.FindTestsForMethod(testMethod, includeSourceInformation, messageBus, discoveryOptions);

        private static bool IsSoak(ITestMethod test) =>
            test
                .Method.GetCustomAttributes(typeof(TraitAttribute))
                .Concat(test.TestClass.Class.GetCustomAttributes(typeof(TraitAttribute)))
                .Any(trait => trait.GetConstructorArguments().ToList() is ["Category", "Soak"]);
    }
}
