//! The containers of Docker: a Compose file, `docker run`, or the output of `docker inspect`.

use super::{
    Storage,
    container::{Container, Mount},
    images, shell,
    strangers::Foreign,
    text::{Reader, name_and_rest},
    variables::with_defaults,
    yaml::Node,
};
use alloc::{format, vec::Vec};

/// Reads a Compose file, or some of its services. Returns false for any other document.
pub(super) fn read(reader: &mut Reader, root: &Node) -> bool {
    let is_service = |node: &Node| {
        let has = |keys: &[&str]| keys.iter().any(|key| node.get(key).is_some());
        let has_image = !node.text_at("image").is_empty() || has(&["build"]);
        has_image && !has(&["imageTag", "replicaCount", "replicas", "persistence"])
    };
    let services = match root.get("Config").filter(|it| it.get("Image").is_some()) {
        Some(inspected) => core::slice::from_ref(inspected),
        None if root.below("services").iter().any(|it| !it.key.is_empty()) => root.below("services"),
        None if is_service(root) => core::slice::from_ref(root),
        None if !root.children.is_empty() && root.children.iter().all(is_service) => &root.children,
        None => return false,
    };
    for service in services {
        let name = if service.key.is_empty() { service.text_at("image") } else { &service.key };
        container(name, service, root).read(reader);
        shell::words(service.get("healthcheck.test").unwrap_or(&Node::default()))
            .iter()
            .chain(service.get("healthcheck.test"))
            .any(|text| reader.replica_set(text));
    }
    true
}

fn container<'a>(name: &'a str, service: &'a Node, root: &'a Node) -> Container<'a> {
    let mut container = Container::new(name, service);
    let items = |key| service.get(key).into_iter().flat_map(|it| it.children.iter().chain([it]));
    for volume in service.below("volumes") {
        let short = with_defaults(&volume.text);
        // A source on Windows has a colon of its own.
        let short = short.rsplit(':').find(|part| part.starts_with('/')).unwrap_or_default();
        let target = volume.get("target").map_or(short, |target| &target.text);
        container.mounts.push(Mount { line: volume.line, target: target.into(), content: None });
    }
    for config in service.below("configs") {
        let source = config.get("source").unwrap_or(config).text.as_str();
        let content =
            root.below("configs").iter().find(|it| it.key == source).and_then(|it| it.get("content"));
        let target = config.get("target").map_or_else(|| format!("/{source}"), |it| it.text.clone());
        container.mounts.push(Mount { line: config.line, target, content });
    }
    let is_data = |path: &str| ["data", "/var/lib", "/bitnami"].iter().any(|it| path.contains(it));
    let in_memory = service
        .below("volumes")
        .iter()
        .find(|it| it.text_at("type") == "tmpfs" && is_data(it.text_at("target")));
    let in_memory = items("tmpfs").find(|it| is_data(&it.text)).or(in_memory);
    container.storage = match in_memory {
        Some(node) => Storage::Ephemeral(node.line),
        None if container.mounts.iter().any(|it| is_data(&it.target)) => Storage::Persistent,
        None => Storage::Unknown,
    };
    container.unseen.extend(["build", "extends", "env_file"].iter().filter_map(|key| service.get(key)));
    // Swarm starts a global service on each host, and a name with a variable may be in a loop.
    let is_counted = service.text_at("deploy.mode") != "global" && !name.contains('$');
    let count = service.get("scale").or(service.get("deploy.replicas"));
    container.count = count.map_or(Some(1), Node::count).filter(|_| is_counted);
    container
}

/// True for a line that starts a container or a server.
pub(super) fn is_command(line: &str) -> bool {
    name_and_rest(line).is_some_and(|(name, rest)| {
        matches!(name, "docker" | "podman") && rest.contains("run")
            || (images::system_of_program(name).is_some() || Foreign::named(name).is_some())
                && (rest.contains(" -") || rest.starts_with(['-', '\\']))
    })
}

/// Reads `docker run`, or the command of a server. That says nothing about the other servers, so its flags are for all.
pub(super) fn command(reader: &mut Reader, words: &[Node]) {
    if let Some(system) = words.first().and_then(|word| images::system_of_program(&word.text)) {
        return reader.share(system, shell::flags(words));
    }
    if let Some(stranger) = words.first().and_then(|word| Some(Foreign::named(&word.text)?.at(word.line))) {
        return reader.found.strangers.push(stranger);
    }
    let mut words = words.iter().skip_while(|word| word.text != "run").skip(1);
    let mut options: Vec<Node> = Vec::new();
    while let Some(word) = words.next() {
        let is_switch = word.text.bytes().skip(1).all(|byte| b"ditP".contains(&byte))
            || ["--rm", "--detach", "--init", "--privileged", "--read-only", "--tty", "--interactive"]
                .contains(&&*word.text);
        match word.text.split_once('=') {
            _ if !word.text.starts_with('-') => {
                let list = |key, children| Node { children, ..Node::leaf(word.line, key, "") };
                let values = |names: &[&str]| {
                    let own = options.iter().filter(|it| names.contains(&&*it.key));
                    own.map(|it| Node::leaf(it.line, "", &it.text)).collect()
                };
                let mut parts = Vec::from([
                    Node::leaf(word.line, "image", &word.text),
                    list("env", values(&["-e", "--env"])),
                    list("volumes", values(&["-v", "--volume"])),
                    list("tmpfs", values(&["--tmpfs"])),
                    list("args", words.cloned().collect()),
                ]);
                let option = |name| options.iter().find(|it| it.key == name);
                parts.extend(option("--env-file").map(|it| Node::leaf(it.line, "env_file", &it.text)));
                let service = list("", parts);
                return container(&option("--name").unwrap_or(word).text, &service, &service).read(reader);
            }
            Some((name, value)) => options.push(Node::leaf(word.line, name, value)),
            None if !is_switch => {
                options.extend(words.next().map(|it| Node::leaf(it.line, &word.text, &it.text)));
            }
            None => {}
        }
    }
}
