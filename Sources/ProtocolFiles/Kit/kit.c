#include "CProtocolKit.h"

// #embed is C23, and an extension in the compiler's default dialect.
#pragma clang diagnostic ignored "-Wc23-extensions"

static const unsigned char launcher[] = {
#embed "launch.py"
    , 0};

// Each module follows those that it imports.
static const struct {
    const char *name;
    const unsigned char *text;
} modules[] = {
    {"gossip_lab._errors", (const unsigned char[]){
#embed "gossip_lab/_errors.py"
    , 0}},
    {"gossip_lab._random", (const unsigned char[]){
#embed "gossip_lab/_random.py"
    , 0}},
    {"gossip_lab._message", (const unsigned char[]){
#embed "gossip_lab/_message.py"
    , 0}},
    {"gossip_lab._context", (const unsigned char[]){
#embed "gossip_lab/_context.py"
    , 0}},
    {"gossip_lab._node", (const unsigned char[]){
#embed "gossip_lab/_node.py"
    , 0}},
    {"gossip_lab", (const unsigned char[]){
#embed "gossip_lab/__init__.py"
    , 0}},
    {"gossip_lab._fields", (const unsigned char[]){
#embed "gossip_lab/_fields.py"
    , 0}},
    {"gossip_lab._storage", (const unsigned char[]){
#embed "gossip_lab/_storage.py"
    , 0}},
    {"gossip_lab._sets", (const unsigned char[]){
#embed "gossip_lab/_sets.py"
    , 0}},
    {"gossip_lab._aliases", (const unsigned char[]){
#embed "gossip_lab/_aliases.py"
    , 0}},
    {"gossip_lab._events", (const unsigned char[]){
#embed "gossip_lab/_events.py"
    , 0}},
    {"gossip_lab._sources", (const unsigned char[]){
#embed "gossip_lab/_sources.py"
    , 0}},
    {"gossip_lab._outline", (const unsigned char[]){
#embed "gossip_lab/_outline.py"
    , 0}},
    {"gossip_lab._shared", (const unsigned char[]){
#embed "gossip_lab/_shared.py"
    , 0}},
    {"gossip_lab._caches", (const unsigned char[]){
#embed "gossip_lab/_caches.py"
    , 0}},
    {"gossip_lab._program", (const unsigned char[]){
#embed "gossip_lab/_program.py"
    , 0}},
    {"gossip_lab._output", (const unsigned char[]){
#embed "gossip_lab/_output.py"
    , 0}},
    {"gossip_lab._frames", (const unsigned char[]){
#embed "gossip_lab/_frames.py"
    , 0}},
    {"gossip_lab._checks", (const unsigned char[]){
#embed "gossip_lab/_checks.py"
    , 0}},
    {"gossip_lab._host", (const unsigned char[]){
#embed "gossip_lab/_host.py"
    , 0}},
    {"gossip_lab._worker", (const unsigned char[]){
#embed "gossip_lab/_worker.py"
    , 0}},
};

int kit_module_count(void) { return (int)(sizeof modules / sizeof modules[0]); }

const char *kit_module_name(int index) { return modules[index].name; }

const unsigned char *kit_module_text(int index) { return modules[index].text; }

const unsigned char *kit_launcher_text(void) { return launcher; }
